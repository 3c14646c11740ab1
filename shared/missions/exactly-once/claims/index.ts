import type { Invariant } from '../../../sim/model/invariant.ts'
import { noDoubleCharge } from './no-double-charge.ts'
import { shortLine } from './short-line.ts'
import { noHiddenCharge, noLostPayment } from './true-answers.ts'

/** All claims of the mission, in the order in which the cockpit shows them. Each breach names its `payer`. */
export const invariants = {
  'no-double-charge': noDoubleCharge as unknown as Invariant,
  'no-lost-payment': noLostPayment as unknown as Invariant,
  'no-hidden-charge': noHiddenCharge as unknown as Invariant,
  'short-line': shortLine as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
