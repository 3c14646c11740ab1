import type { Invariant } from '../../../sim/model/invariant.ts'
import { adoptHighest } from './adopt-highest.ts'
import { agreement, chosenBeforeSaid, validity } from './chosen.ts'
import { promiseKept } from './promise-kept.ts'

/** All claims of the mission, in the order in which the cockpit shows them. The `node` of a breach pays for it. */
export const invariants = {
  agreement: agreement as unknown as Invariant,
  'chosen-before-said': chosenBeforeSaid as unknown as Invariant,
  'promise-kept': promiseKept as unknown as Invariant,
  'adopt-highest': adoptHighest as unknown as Invariant,
  validity: validity as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
