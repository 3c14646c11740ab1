import type { Claim } from '../../../sim/model/claim.ts'
import { adoptHighest } from './adopt-highest.ts'
import { agreement, chosenBeforeSaid, validity } from './chosen.ts'
import { promiseKept } from './promise-kept.ts'

/** All claims of the mission, in the order in which the cockpit shows them. The `node` of a breach pays for it. */
export const claims = {
  agreement: agreement as unknown as Claim,
  'chosen-before-said': chosenBeforeSaid as unknown as Claim,
  'promise-kept': promiseKept as unknown as Claim,
  'adopt-highest': adoptHighest as unknown as Claim,
  validity: validity as unknown as Claim,
} as const satisfies { readonly [id: string]: Claim }
