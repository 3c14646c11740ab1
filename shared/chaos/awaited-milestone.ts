import type { PlanStep } from '../sim/model/plan.ts'
import type { SimMs } from '../sim/model/types.ts'

/**
 * Returns the milestone that the fault plans are waiting for. A milestone is a named cluster state that a start
 * position defines. The result is the first unreached one that a due step requires, or null if no step is blocked on a
 * milestone. `fromMs` is a fault plan's start time.
 */
export function awaitedMilestone(
  plans: readonly { fromMs: SimMs; steps: readonly PlanStep[] }[],
  nowMs: SimMs,
  hasReached: (milestone: string) => boolean,
): string | null {
  for (const { fromMs, steps } of plans)
    for (const { atMs, when } of steps)
      if (when?.kind === 'reached' && fromMs + atMs <= nowMs && !hasReached(when.milestone)) return when.milestone
  return null
}
