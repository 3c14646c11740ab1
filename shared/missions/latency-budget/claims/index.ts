import type { Invariant } from '../../../sim/model/invariant.ts'
import { boundedWait } from './bounded-wait.ts'
import { shortLine } from './short-line.ts'
import { wholeMeansWhole } from './whole-means-whole.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'whole-means-whole': wholeMeansWhole as unknown as Invariant,
  'bounded-wait': boundedWait as unknown as Invariant,
  'short-line': shortLine as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
