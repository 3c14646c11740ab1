import type { Claim } from '../../../sim/model/claim.ts'
import { noDoubleCharge } from './no-double-charge.ts'
import { shortLine } from './short-line.ts'
import { noHiddenCharge, noLostPayment } from './true-answers.ts'

/** All claims of the mission, in the order in which the cockpit shows them. Each breach names its `payer`. */
export const claims = {
  'no-double-charge': noDoubleCharge as unknown as Claim,
  'no-lost-payment': noLostPayment as unknown as Claim,
  'no-hidden-charge': noHiddenCharge as unknown as Claim,
  'short-line': shortLine as unknown as Claim,
} as const satisfies { readonly [id: string]: Claim }
