import type { LeaderEvent, VoteDelivered } from '../../../invariants/consensus/terms.ts'
import type { Extractor } from '../../../invariants/common/extractors.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { Election, Message } from '../types.ts'

export const bodyOf = (fact: FactOf<'sent'> | FactOf<'delivered'>): Message => fact.body as Message
export const termOfReply = (reply: object): number => (reply as Election['reply']).term

/** A node leads once it beats or answers as leader. */
export const leads: Extractor<LeaderEvent> = {
  sent(fact) {
    const body = bodyOf(fact)
    return body.kind === 'beat' ? { node: fact.node, term: body.term } : null
  },
  replied: fact => ({ node: fact.node, term: termOfReply(fact.reply) }),
}

export const votesHeard: Extractor<VoteDelivered> = {
  delivered(fact) {
    const body = bodyOf(fact)
    return body.kind === 'vote' && body.granted ? { node: fact.node, term: body.term, from: fact.from } : null
  },
}
