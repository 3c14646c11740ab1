import type { PlanStep } from '../sim/model/plan.ts'
import type { SimMs } from '../sim/model/types.ts'

/**
 * The milestone of a start position that these plans wait for now: the first that a step asks for whose time has come,
 * and that is not reached. Null where none holds the story up. `fromMs`: when a plan began.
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
