import type { History } from './history.ts'
import { linearizable } from './linearizable/index.ts'
import { causalChecks } from './causal.ts'
import { sequential } from './sequential.ts'
import { sessionChecks } from './sessions.ts'
import type { SearchBudget, ConsistencyCheck, Verdict } from './verdict.ts'

/** The checks for consistency models weaker than linearizability. */
export const weakerChecks = { sequential, ...causalChecks, ...sessionChecks } as const satisfies {
  readonly [id: string]: ConsistencyCheck
}

/** Registry of the checks that run on complete histories, by the name that users give. Register a new check here. */
export const checks: { readonly [id: string]: ConsistencyCheck } = { linearizable, ...weakerChecks }

/**
 * Runs one check. Every operation must be valid for the history's model. Returns `unknown` if `checkId` is not in the
 * registry.
 */
export function checkHistory(history: History, checkId: string, budget: SearchBudget): Verdict {
  const check = Object.hasOwn(checks, checkId) ? checks[checkId] : undefined
  return check?.run(history, budget) ?? { verdict: 'unknown', why: `There is no check called "${checkId}".` }
}
