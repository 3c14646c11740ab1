import { COURSE_STEPS } from '../analysis/earned.ts'
import type { Moment } from './moments.ts'
import type { Reveal } from './reveal.ts'
import type { SimMs } from '../sim/model/types.ts'

/** A slump is looked for in a fifth of the round; one of fewer points is the luck of customers. */
const STEPS = COURSE_STEPS / 5
const POINTS_LEAST = 4

/**
 * The stretch in which a cluster fell furthest behind par by customers whom it did not serve. None where the cluster
 * ended within the luck of good bots. Wrong answers are left out: they are moments of their own.
 */
export function slumps(
  { earned, endMs, moments, unserved, node }: Reveal,
  par: { low: number; course: readonly number[] },
): Moment[] {
  if (earned.right >= par.low) return []
  const overAt = (step: number): number => (earned.course[step - 1] ?? 0) - (par.course[step - 1] ?? 0)
  return Array.from({ length: COURSE_STEPS - STEPS + 1 }, (_, step) => {
    const atMs = Math.round((step * endMs) / COURSE_STEPS)
    const untilMs = Math.round(((step + STEPS) * endMs) / COURSE_STEPS)
    const isThen = (one: { atMs: SimMs }): boolean => one.atMs > atMs && one.atMs <= untilMs
    const left = unserved.filter(isThen)
    return {
      kind: 'slump' as const,
      verdict: null,
      cost: 0,
      atMs,
      untilMs,
      points: moments.some(one => one.cost > 0 && isThen(one)) ? 0 : overAt(step) - overAt(step + STEPS),
      unserved: left.length,
      here: left.filter(one => one.node === node).length,
    }
  })
    .filter(one => one.points >= POINTS_LEAST && one.unserved > 0)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, 1)
}
