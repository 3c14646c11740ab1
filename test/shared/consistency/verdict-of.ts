import type { History } from '#shared/consistency/history.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'
import type { Verdict } from '#shared/consistency/verdict.ts'

/** A step budget that suffices for any history from a classroom game. */
export const DEFAULT_STEP_BUDGET = 20_000_000

/** Returns the verdict on a complete history, without its witness. */
export const verdictOf = (history: History, stepsMax = DEFAULT_STEP_BUDGET): Verdict['verdict'] =>
  checkCompleteHistory(history, stepsMax).verdict
