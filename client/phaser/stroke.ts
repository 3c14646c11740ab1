import type { NodePositions, PartitionSides, Point } from './scene.ts'

/** A shorter stroke is treated as accidental. */
const STROKE_PX_MIN = 30
/** A stroke that is this many times longer than the distance between its ends goes around something. */
const LOOP_RATIO_MIN = 1.5

export const distancePx = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)

/** Returns whether a point lies inside a polygon, by the even-odd rule. */
function isInside({ x, y }: Point, polygon: readonly Point[]): boolean {
  const crossings = polygon.filter((a, index) => {
    const b = polygon.at(index - 1) ?? a
    return a.y > y !== b.y > y && x < a.x + ((y - a.y) / (b.y - a.y)) * (b.x - a.x)
  })
  return crossings.length % 2 === 1
}

/** Splits the nodes by an infinite line through two points. Returns null if they are all on one side. */
export function sidesOfLine(positions: NodePositions, from: Point, to: Point): PartitionSides | null {
  const sides: PartitionSides = [[], []]
  for (const [id, position] of Object.entries(positions)) {
    const cross = (to.x - from.x) * (position.y - from.y) - (to.y - from.y) * (position.x - from.x)
    sides[cross < 0 ? 0 : 1].push(id)
  }
  return sides[0].length > 0 && sides[1].length > 0 ? sides : null
}

/**
 * Splits the nodes by a freehand stroke. A loop separates the nodes inside it from the rest, and any other stroke
 * continues straight beyond its ends. Returns null if all nodes are on one side.
 */
export function sidesOfStroke(positions: NodePositions, stroke: readonly Point[]): PartitionSides | null {
  const [first] = stroke
  const last = stroke.at(-1)
  const lengthPx = stroke.reduce((sum, point, index) => sum + distancePx(point, stroke[index - 1] ?? point), 0)
  if (first === undefined || last === undefined || lengthPx < STROKE_PX_MIN) return null
  const enclosed = Object.entries(positions).flatMap(([id, position]) => (isInside(position, stroke) ? [id] : []))
  const isLoop = enclosed.length > 0 && lengthPx > LOOP_RATIO_MIN * distancePx(first, last)
  const [sideOfChord = []] = isLoop ? [] : (sidesOfLine(positions, first, last) ?? [])
  // A node between the stroke and its chord is on the other side of the stroke than of the chord.
  const ids = Object.keys(positions)
  const side = ids.filter(id => sideOfChord.includes(id) !== enclosed.includes(id))
  const rest = ids.filter(id => !side.includes(id))
  return side.length > 0 && rest.length > 0 ? [side, rest] : null
}

/** Starts a new path through `points`, on a canvas or in a Phaser `Graphics`. */
export function tracePolyline(
  pen: Pick<CanvasRenderingContext2D, 'beginPath' | 'lineTo'>,
  points: readonly Point[],
): void {
  pen.beginPath()
  for (const { x, y } of points) pen.lineTo(x, y)
}
