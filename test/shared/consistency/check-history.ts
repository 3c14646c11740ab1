import type { History } from '#shared/consistency/history.ts'
import { checks } from '#server/cli/checker/index.ts'
import type { SearchBudget, Verdict } from '#shared/consistency/verdict.ts'

/** A step budget that suffices for any history from a classroom game. */
export const DEFAULT_STEP_BUDGET = 20_000_000

/** Runs the registered check `checkId`. Every operation must be valid for the history's model. */
export function checkHistory(history: History, checkId: string, budget: SearchBudget): Verdict {
  const check = checks[checkId]
  if (check === undefined) throw new Error(`There is no check called "${checkId}".`)
  return check.run(history, budget)
}
