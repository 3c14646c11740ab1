import type { Invariant } from '../../../sim/model/invariant.ts'
import { accuracyReturns } from './accuracy.ts'
import { strongCompleteness } from './completeness.ts'
import { suspicionEarned } from './earned.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'strong-completeness': strongCompleteness as unknown as Invariant,
  'accuracy-returns': accuracyReturns as unknown as Invariant,
  'suspicion-earned': suspicionEarned as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
