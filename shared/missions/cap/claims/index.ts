import type { Claim } from '../../../sim/model/claim.ts'
import { chatOpen, replyAfterParent } from './chat.ts'
import { freshOrMarked } from './fresh-or-marked.ts'
import { noOverdraft } from './no-overdraft.ts'
import { sameLists } from './same-lists.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const claims = {
  'no-overdraft': noOverdraft as unknown as Claim,
  'fresh-or-marked': freshOrMarked as unknown as Claim,
  'reply-after-parent': replyAfterParent as unknown as Claim,
  'chat-open': chatOpen as unknown as Claim,
  'same-lists': sameLists as unknown as Claim,
} as const satisfies { readonly [id: string]: Claim }
export type ClaimId = keyof typeof claims
