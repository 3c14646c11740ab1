import type { Point } from '../../stage/scene.ts'

/** Returns the sideways offset, in px, of the n-th corner of a partition line. */
const toothOffset = (n: number): number => (n % 2 === 0 ? 1 : -1) * (3 + ((n * 7) % 5))

/** Returns the SVG path of a jagged line between two points. */
export function partitionLinePath([from, to]: readonly [Point, Point]): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const x = (to.x - from.x) / length
  const y = (to.y - from.y) / length
  const teeth = Math.ceil(length / 16)
  return `M${Array.from({ length: teeth + 1 }, (_, n) => `${from.x + (x * length * n) / teeth + y * toothOffset(n)} ${from.y + (y * length * n) / teeth - x * toothOffset(n)}`).join('L')}`
}

/** Returns the SVG path of a jagged circle around a point. */
export function partitionRingPath({ x, y }: Point, radius: number): string {
  const teeth = 2 * Math.round(radius / 5)
  return `M${Array.from({ length: teeth }, (_, n) => `${x + Math.cos((2 * Math.PI * n) / teeth) * (radius + toothOffset(n))} ${y + Math.sin((2 * Math.PI * n) / teeth) * (radius + toothOffset(n))}`).join('L')}z`
}
