import type { Claim } from '../../../sim/model/claim.ts'
import { boundedWait } from './bounded-wait.ts'
import { shortLine } from './short-line.ts'
import { wholeMeansWhole } from './whole-means-whole.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const claims = {
  'whole-means-whole': wholeMeansWhole as unknown as Claim,
  'bounded-wait': boundedWait as unknown as Claim,
  'short-line': shortLine as unknown as Claim,
} as const satisfies { readonly [id: string]: Claim }
export type ClaimId = keyof typeof claims
