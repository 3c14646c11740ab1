import type { Invariant } from '../../../sim/model/invariant.ts'
import { chatOpen, replyAfterParent } from './chat.ts'
import { freshOrMarked } from './fresh-or-marked.ts'
import { noOverdraft } from './no-overdraft.ts'
import { sameLists } from './same-lists.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'no-overdraft': noOverdraft as unknown as Invariant,
  'fresh-or-marked': freshOrMarked as unknown as Invariant,
  'reply-after-parent': replyAfterParent as unknown as Invariant,
  'chat-open': chatOpen as unknown as Invariant,
  'same-lists': sameLists as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
