// The order of the result slides, for both the instructor view and the projector view.

import { isCentral } from '#shared/analysis/incidents/ranking.ts'
import { RESULT_PARTS } from '#shared/classroom/lesson/slides.ts'
import type { ResultPart, ResultSlide } from '#shared/classroom/lesson/slides.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

/** What one press of Space shows: a story, and the index of one of its steps. */
export interface StoryFrame {
  story: ClassStory
  step: number
}

/** The story that a class discusses. */
export interface Discussion {
  story: ClassStory
  /** Its index among the round's `count` stories. */
  index: number
  count: number
  /** Its steps, and those of any story that follows it. */
  frames: readonly StoryFrame[]
}

/**
 * Returns the story to show after `story`. After a side issue comes what the instructor's fault did, or the mission's
 * example. After the example comes a correct decision of the class, unless the debrief opened on that.
 */
function sequelOf(mission: Mission, stories: readonly ClassStory[], story: ClassStory): ClassStory | undefined {
  const blameless = stories.find(({ cluster, vote }) => cluster !== null && vote === null)
  if (story.cluster === null) return blameless === stories[0] ? undefined : blameless
  const isSideIssue = story.incident?.mistake && !isCentral(mission, story.incident)
  return isSideIssue ? (stories.find(({ cluster }) => cluster === null) ?? blameless) : undefined
}

/**
 * Returns the discussion of the `chosen` story, or of the default. Null if the round has no story. A start position
 * poses a problem that the mission's example does not show, so there the example is not the default.
 */
export function discussionOf(
  mission: Mission,
  round: { position?: string | undefined },
  stories: readonly ClassStory[] | 'pending',
  chosen: number | undefined,
): Discussion | 'pending' | null {
  if (stories === 'pending') return stories
  if (stories.length === 0) return null
  const hasOwnProblem = round.position !== undefined
  const firstOwn = stories.findIndex(({ cluster }) => cluster !== null)
  const index = chosen ?? (hasOwnProblem ? Math.max(0, firstOwn) : 0)
  const story = stories[index]
  // Stories arrive in batches, and this page may not have the chosen one yet.
  if (story === undefined) return 'pending'
  const sequel = hasOwnProblem ? undefined : sequelOf(mission, stories, story)
  const frames = [story, sequel].flatMap(each => each?.steps.map((_, step) => ({ story: each, step })) ?? [])
  return { story, index, count: stories.length, frames }
}

export const resultSlide = (part: ResultPart): ResultSlide => ({ kind: 'result', part })

/** Tells the class which real outage it has played. As a frame of the chart, it needs no cue in a lesson. */
export const OUTAGE_SLIDE: ResultSlide = { kind: 'result', part: 'chart', frame: 1 }

export const isOutageSlide = (slide: ResultSlide | null): boolean =>
  slide?.part === OUTAGE_SLIDE.part && slide.frame === OUTAGE_SLIDE.frame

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
