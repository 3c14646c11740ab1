// Places values on the axes of a challenge, and labels beside the points of its plot. Lengths are in em.

import type { GoalMetric } from '#shared/challenges/challenge.ts'
import { estimateTextWidth, overlaps } from '#shared/sim/model/view/board.ts'
import type { Bounds } from '#shared/sim/model/view/board.ts'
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

interface Size {
  width: number
  height: number
}

export interface Position {
  x: number
  y: number
}

/** A point and the lines of its label, if it has one. */
interface LabelledPoint extends Position {
  lines: readonly string[]
}

const MARK_RADIUS = 1
const MARK_SPACING = 2.25
const GAP = 0.25
const LINE_HEIGHT = 1.15
/** The distances from a point at which a label with a leader line may begin. */
const LEADER_LENGTHS = [2, 3.5, 5, 7, 9]
const DIRECTIONS = Array.from({ length: 16 }, (_, index) => ({
  x: Math.cos((index * Math.PI) / 8),
  y: Math.sin((index * Math.PI) / 8),
}))

const boxAt = (left: number, top: number, { width, height }: Size): Bounds => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
})

const distanceOf = (a: Position, b: Position): number => Math.hypot(a.x - b.x, a.y - b.y)

/**
 * Moves each mark that would cover an earlier one to the nearest free place, so that both can be pressed. `isAllowed`
 * says whether a mark may stand somewhere else. One that finds no room within two marks' widths stays.
 */
export function separateMarks<T extends Position>(
  marks: readonly T[],
  isAllowed: (mark: T, place: Position) => boolean,
): T[] {
  const placed: T[] = []
  for (const mark of marks) {
    const places = [0, 0.5, 1, 1.5, 2, 3, 4].flatMap(radii =>
      DIRECTIONS.map(({ x, y }) => ({ x: mark.x + x * radii * MARK_RADIUS, y: mark.y + y * radii * MARK_RADIUS })),
    )
    const isFree = (place: Position): boolean => placed.every(other => distanceOf(place, other) >= MARK_SPACING)
    placed.push({ ...mark, ...places.find(place => isFree(place) && isAllowed(mark, place)) })
  }
  return placed
}

/** Returns the side of its box at which a label's text is closest to its point, which is at `x`. */
export const alignmentOf = ({ left, right }: Bounds, x: number): 'start' | 'center' | 'end' =>
  x < (2 * left + right) / 3 ? 'start' : x > (left + 2 * right) / 3 ? 'end' : 'center'

/** Returns where the leader line from a point meets its label. */
export const leaderEndOf = ({ x, y }: Position, { left, top, right, bottom }: Bounds): Position => ({
  x: clamp(x, left, right),
  y: clamp(y, top, bottom),
})

/** Returns whether a label is nearer to a mark that touches its own, and so would be read as that mark's. */
function seemsToNameNeighbour(point: Position, box: Bounds, points: readonly Position[]): boolean {
  const end = leaderEndOf(point, box)
  return points.some(
    other => distanceOf(other, point) < MARK_SPACING && distanceOf(other, end) < distanceOf(point, end),
  )
}

/** Returns small boxes along a label's leader line, from where it has left the marks that overlap its own. */
function traceLeader(point: Position, box: Bounds): Bounds[] {
  const end = leaderEndOf(point, box)
  const length = distanceOf(point, end)
  return Array.from({ length: Math.max(0, Math.floor((length - 2 * MARK_RADIUS) / GAP)) }, (_, index) => {
    const share = 1 - (index * GAP) / length
    return boxAt(point.x + share * (end.x - point.x), point.y + share * (end.y - point.y), { width: 0, height: 0 })
  })
}

const boxOfMark = ({ x, y }: Position): Bounds =>
  boxAt(x - MARK_RADIUS, y - MARK_RADIUS, { width: 2 * MARK_RADIUS, height: 2 * MARK_RADIUS })

const sizeOfLabel = (lines: readonly string[]): Size => ({
  width: Math.max(0, ...lines.map(line => estimateTextWidth(line, 1))),
  height: LINE_HEIGHT * lines.length,
})

/**
 * Returns a box for the goal's name that no mark covers: in a corner of the goal, or else just outside it. Most wins
 * lie near the objectives, so the corners on the plot's edge come first. Returns null if there is no room.
 */
export function placeGoalName(name: string, goal: Bounds, marks: readonly Position[], plot: Size): Bounds | null {
  const text = sizeOfLabel([name])
  const [width, height] = [text.width + 4 * GAP, text.height + 2 * GAP]
  const { bottom } = goal
  const tops = goal.top === 0 ? [0, bottom - height, bottom] : [bottom - height, goal.top, goal.top - height]
  const boxes = tops.flatMap(top =>
    [goal.left, goal.right - width].map(left =>
      boxAt(Math.max(0, Math.min(left, plot.width - width)), clamp(top, 0, plot.height - height), { width, height }),
    ),
  )
  return boxes.find(box => !marks.some(mark => overlaps(box, boxOfMark(mark)))) ?? null
}

/** Returns the places for a point's label within the plot: right, left, above and below, and then further out. */
function candidatesFor({ x, y, lines }: LabelledPoint, plot: Size, hasLeader: boolean): Bounds[] {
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
    ...(hasLeader ? LEADER_LENGTHS : []).flatMap(length =>
      DIRECTIONS.map(to => [
        x + to.x * (length + width / 2) - width / 2,
        y + to.y * (length + height / 2) - height / 2,
      ]),
    ),
  ] as const
  return places.map(([boxLeft = 0, top = 0]) =>
    boxAt(clamp(boxLeft, GAP, plot.width - width), clamp(top, 0, plot.height - height), { width, height }),
  )
}

/** Returns whether the outline of one of the `frames` passes through a box. */
export const liesOnOutline = (box: Bounds, frames: readonly Bounds[]): boolean =>
  frames.some(
    frame =>
      overlaps(box, frame) &&
      (box.left < frame.left || box.top < frame.top || box.right > frame.right || box.bottom > frame.bottom),
  )

/**
 * Returns a box for each point's label that covers no mark, obstacle or other label, or null if there is no room.
 * Earlier points choose first. The first always gets a box, which covers an obstacle rather than a mark. The first
 * `leaderCount` labels have a leader line, and may stand further away if that line crosses nothing. A label avoids
 * the outlines of `frames` if it can.
 */
export function placeLabels(
  points: readonly LabelledPoint[],
  plot: Size,
  obstacles: readonly Bounds[] = [],
  leaderCount = 1,
  frames: readonly Bounds[] = [],
): (Bounds | null)[] {
  const marks = points.map(boxOfMark)
  const taken = [...obstacles, ...marks]
  return points.map((point, index) => {
    if (point.lines.length === 0) return null
    const hasLeader = index < leaderCount
    const candidates = candidatesFor(point, plot, hasLeader).map(box => {
      const parts = [box, ...(hasLeader ? traceLeader(point, box) : [])]
      const coveredCount = taken.filter(other => parts.some(part => overlaps(part, other))).length
      const coversMark = marks.some(mark => overlaps(box, mark))
      return { box, parts, coveredCount, coversMark, isMisleading: seemsToNameNeighbour(point, box, points) }
    })
    const [best] = candidates.toSorted(
      (a, b) =>
        Number(a.coversMark) - Number(b.coversMark) ||
        a.coveredCount - b.coveredCount ||
        Number(a.isMisleading) - Number(b.isMisleading) ||
        Number(liesOnOutline(a.box, frames)) - Number(liesOnOutline(b.box, frames)),
    )
    if (best === undefined || (index > 0 && best.coveredCount > 0)) return null
    taken.push(...best.parts)
    return best.box
  })
}
