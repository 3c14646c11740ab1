// Places values on the axes of a challenge, and labels beside the points of its plot. Lengths are in em.

import type { GoalMetric } from '#shared/challenges/challenge.ts'
import { clamp } from '#shared/util/arithmetic.ts'

/** Returns where a value lies on the axis with these ticks, from 0 to 1. A value beyond an end lies at that end. */
export function shareOf(ticks: readonly number[], value: number): number {
  const [min = 0, max = 1] = [ticks[0], ticks.at(-1)]
  return clamp((value - min) / (max - min), 0, 1)
}

/** Like `shareOf`. A missing value lies at the end that is farthest from the goal. */
export const shareOfMetric = ({ ticks, objective }: GoalMetric, value: number | null): number =>
  shareOf(ticks, value ?? ('atMost' in objective ? Infinity : -Infinity))

/** Returns the part of an axis that meets its objective. */
export const goalSpanOf = ({ ticks, objective }: GoalMetric): [from: number, to: number] =>
  'atMost' in objective ? [0, shareOf(ticks, objective.atMost)] : [shareOf(ticks, objective.atLeast), 1]

export interface Box {
  left: number
  top: number
  width: number
  height: number
}

/** A point and the lines of its label, if it has one. */
interface LabelledPoint {
  x: number
  y: number
  lines: readonly string[]
}

const MARK_RADIUS = 1
const GAP = 0.25
const CHARACTER_WIDTH = 0.56
const LINE_HEIGHT = 1.15

const overlaps = (a: Box, b: Box): boolean =>
  a.left < b.left + b.width && b.left < a.left + a.width && a.top < b.top + b.height && b.top < a.top + a.height

export const sizeOfLabel = (lines: readonly string[]): Pick<Box, 'width' | 'height'> => ({
  width: CHARACTER_WIDTH * Math.max(0, ...lines.map(({ length }) => length)),
  height: LINE_HEIGHT * lines.length,
})

/** Returns the places for a point's label within the plot: right, left, above and below, and then further out. */
function candidatesFor({ x, y, lines }: LabelledPoint, plot: Pick<Box, 'width' | 'height'>): Box[] {
  const { width, height } = sizeOfLabel(lines)
  const distance = MARK_RADIUS + GAP
  const [right, left] = [x + distance, x - distance - width]
  const [above, below] = [y - distance - height, y + distance]
  const places = [
    [right, y - height / 2],
    [left, y - height / 2],
    [x - width / 2, above],
    [x - width / 2, below],
    ...[above + MARK_RADIUS / 2, below - MARK_RADIUS / 2].flatMap(top => [
      [right, top],
      [left, top],
    ]),
  ] as const
  return places.map(([boxLeft = 0, top = 0]) => ({
    left: clamp(boxLeft, GAP, plot.width - width),
    top: clamp(top, 0, plot.height - height),
    width,
    height,
  }))
}

/**
 * Returns a box for each point's label that covers no mark, obstacle or other label, or null if there is no room.
 * Earlier points choose first, and the first always gets a box.
 */
export function placeLabels(
  points: readonly LabelledPoint[],
  plot: Pick<Box, 'width' | 'height'>,
  obstacles: readonly Box[] = [],
): (Box | null)[] {
  const size = 2 * MARK_RADIUS
  const marks = points.map(({ x, y }) => ({ left: x - MARK_RADIUS, top: y - MARK_RADIUS, width: size, height: size }))
  const taken = [...obstacles, ...marks]
  return points.map((point, index) => {
    if (point.lines.length === 0) return null
    const candidates = candidatesFor(point, plot)
    const coveredCount = (box: Box): number => taken.filter(other => overlaps(box, other)).length
    const [best] = candidates.toSorted((a, b) => coveredCount(a) - coveredCount(b))
    if (best === undefined || (index > 0 && coveredCount(best) > 0)) return null
    taken.push(best)
    return best
  })
}
