// The order of the result slides, for the keys of both the instructor view and the projector view.

import { RESULT_PARTS } from '#shared/classroom/session/slides.ts'
import type { ResultPart, ResultSlide } from '#shared/classroom/session/slides.ts'

export const resultSlide = (part: ResultPart): ResultSlide => ({ kind: 'result', part })

/** Returns the index of the frame that a story's slide shows. */
export const frameIndexOf = ({ frame = 0 }: ResultSlide, frameCount: number): number =>
  Math.max(0, Math.min(frame, frameCount - 1))

/** Returns the next (1) or previous (-1) slide within a story. Null at its ends, and outside a story. */
export function adjacentFrame(slide: ResultSlide, direction: 1 | -1, frameCount: number): ResultSlide | null {
  const frame = frameIndexOf(slide, frameCount) + direction
  return slide.part === 'story' && frame >= 0 && frame < frameCount ? { ...slide, frame } : null
}

/** Returns the first slide of the next (1) or previous (-1) part, or null if there is none. */
export function adjacentPart({ part }: ResultSlide, direction: 1 | -1, hasQuestion: boolean): ResultSlide | null {
  const parts = direction === 1 ? RESULT_PARTS : RESULT_PARTS.toReversed()
  const found = parts
    .slice(parts.indexOf(part) + 1)
    .find(other => hasQuestion || other === 'chart' || other === 'story')
  return found === undefined ? null : resultSlide(found)
}
