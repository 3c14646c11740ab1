// The arithmetic of a board's handles. Lengths are in the board's own px.

import type { Handle, Point } from '#shared/sim/model/view/board.ts'

export type Slider = Extract<Handle, { kind: 'slide' }>

/** The smallest side of a touch area, in CSS pixels. */
const TARGET_PX_MIN = 44

/** Returns the size of a touch area, enlarged so that a finger can hit it at the given scale. */
export const touchSize = ([width, height]: Handle['size'], scale: number): Handle['size'] => [
  Math.max(width, TARGET_PX_MIN / scale),
  Math.max(height, TARGET_PX_MIN / scale),
]

/** Returns a slider's value after it has moved sideways from `value`. */
export function valueAfterDrag({ min, max, step, pxPerStep }: Slider, value: number, byPx: number): number {
  return Math.min(max, Math.max(min, value + Math.round(byPx / pxPerStep) * step))
}

/** Returns a slider's value after a key press, or null for a key that sliders do not use. */
export function valueAfterKey(slider: Slider, value: number, key: string): number | null {
  const { min, max, pxPerStep } = slider
  if (key === 'Home') return min
  if (key === 'End') return max
  const byPx = { ArrowLeft: -pxPerStep, ArrowRight: pxPerStep, ArrowUp: pxPerStep, ArrowDown: -pxPerStep }[key]
  return byPx === undefined ? null : valueAfterDrag(slider, value, byPx)
}

/** Returns how far a slider can move to the left (a negative length) and to the right. */
export function rangeOf({ min, max, step, pxPerStep }: Slider, value: number): [left: number, right: number] {
  return [((min - value) / step) * pxPerStep, ((max - value) / step) * pxPerStep]
}

/** Returns the nearest of the targets whose area contains the point. */
export function targetAt<Target extends { at: Point; size: Handle['size'] }>(
  targets: readonly Target[],
  [x, y]: Point,
): Target | undefined {
  const distanceTo = ({ at }: Target): number => Math.hypot(at[0] - x, at[1] - y)
  return targets
    .filter(({ at, size }) => Math.abs(at[0] - x) <= size[0] / 2 && Math.abs(at[1] - y) <= size[1] / 2)
    .toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]
}
