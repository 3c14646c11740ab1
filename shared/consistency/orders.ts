import { causalChecks } from './causal.ts'
import { sequential } from './sequential.ts'
import { sessionChecks } from './sessions.ts'
import type { Check } from './verdict.ts'

/** The checks for consistency models weaker than linearizability. */
export const weakerChecks = { sequential, ...causalChecks, ...sessionChecks } as const satisfies {
  readonly [id: string]: Check
}
