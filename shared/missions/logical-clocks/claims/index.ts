import {
  appliedEverywhere,
  causalDelivery,
  clockCondition,
  strongConvergence,
  vectorExactness,
} from '../../../invariants/index.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import { rightAnswer } from './right-answer.ts'
import { books, clocks, deliveries, vectors } from './shown.ts'

/** Within this of its making, or of the last heal, an operation is applied everywhere, in ms. */
const WITHIN_MS = 60_000

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'clock-condition': clockCondition(clocks) as unknown as Invariant,
  'vector-exactness': vectorExactness(vectors) as unknown as Invariant,
  'causal-delivery': causalDelivery(deliveries) as unknown as Invariant,
  'same-outcome': strongConvergence(books) as unknown as Invariant,
  'applied-everywhere': appliedEverywhere(deliveries, WITHIN_MS) as unknown as Invariant,
  'right-answer': rightAnswer as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
