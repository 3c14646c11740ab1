import { TIMELINE_STEPS } from '../analysis/earned.ts'
import type { Moment } from './moments.ts'
import type { Debrief } from './debrief.ts'
import type { SimMs } from '../sim/model/types.ts'

/** The search window is a fifth of the round. A loss below `POINTS_MIN` is attributed to random client arrivals. */
const WINDOW_STEPS = TIMELINE_STEPS / 5
const POINTS_MIN = 4

/**
 * Returns the slump, if any: the time window in which unserved clients put the cluster furthest behind the bots'
 * reference score. The result has at most one element, and none if the cluster finished within the range of correct
 * bots. Skips windows with wrong answers, which are reported as separate moments.
 */
export function findSlumps(
  { earned, endMs, moments, unserved, node }: Debrief,
  par: { low: number; timeline: readonly number[] },
): Moment[] {
  if (earned.right >= par.low) return []
  const leadAt = (step: number): number => (earned.timeline[step - 1] ?? 0) - (par.timeline[step - 1] ?? 0)
  return Array.from({ length: TIMELINE_STEPS - WINDOW_STEPS + 1 }, (_, step) => {
    const atMs = Math.round((step * endMs) / TIMELINE_STEPS)
    const untilMs = Math.round(((step + WINDOW_STEPS) * endMs) / TIMELINE_STEPS)
    const isInWindow = (entry: { atMs: SimMs }): boolean => entry.atMs > atMs && entry.atMs <= untilMs
    const unservedInWindow = unserved.filter(isInWindow)
    return {
      kind: 'slump' as const,
      verdict: null,
      cost: 0,
      atMs,
      untilMs,
      points: moments.some(entry => entry.cost > 0 && isInWindow(entry))
        ? 0
        : leadAt(step) - leadAt(step + WINDOW_STEPS),
      unserved: unservedInWindow.length,
      unservedHere: unservedInWindow.filter(entry => entry.node === node).length,
    }
  })
    .filter(entry => entry.points >= POINTS_MIN && entry.unserved > 0)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, 1)
}
