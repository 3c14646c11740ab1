import { COURSE_STEPS } from '../analysis/earned.ts'
import type { Moment } from './moments.ts'
import type { Debrief } from './reveal.ts'
import type { SimMs } from '../sim/model/types.ts'

/** The search window is a fifth of the round. A loss below `POINTS_MIN` is attributed to random client arrivals. */
const STEPS = COURSE_STEPS / 5
const POINTS_MIN = 4

/**
 * Returns the window, if any, in which unserved clients put the cluster furthest behind the bots' reference score.
 * Returns none if the cluster finished within the range of correct bots. Skips windows with wrong answers, which are
 * reported as separate moments.
 */
export function slumps(
  { earned, endMs, moments, unserved, node }: Debrief,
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
    .filter(one => one.points >= POINTS_MIN && one.unserved > 0)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, 1)
}
