import { linearizable } from './linearizable/index.ts'
import { causalChecks } from './causal.ts'
import { sequential } from './sequential.ts'
import { sessionChecks } from './sessions.ts'
import type { ConsistencyCheck } from '#shared/consistency/verdict.ts'

/** The checks for consistency models weaker than linearizability. */
export const weakerChecks = { sequential, ...causalChecks, ...sessionChecks } as const satisfies {
  readonly [id: string]: ConsistencyCheck
}

/** Registry of the checks that run on complete histories, by the name that users give. Register a new check here. */
export const checks: { readonly [id: string]: ConsistencyCheck } = { linearizable, ...weakerChecks }
