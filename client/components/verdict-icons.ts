import type { Verdict } from '#shared/sim/model/results.ts'

/** The state of `InvariantStatusIcon` that goes with each verdict. */
export const VERDICT_ICONS = {
  violated: 'broken',
  'broken-assumption': 'broken',
  lucky: 'untried',
  'not-tested': 'untried',
  safe: 'kept',
} as const satisfies Record<Verdict, string>
