import type { Extractor } from '../../invariants/common/extractors.ts'
import type { VoteRequestDelivered, VoteCast } from '../../invariants/consensus/terms.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { AskVote, Vote } from './ballots.ts'

/** Of a message of any other kind nothing is read but its kind. */
const bodyOf = (fact: FactOf<'sent'> | FactOf<'delivered'>): AskVote | Vote => fact.body as AskVote | Vote

/** Who asks for votes has voted for itself. */
export const votes: Extractor<VoteCast> = {
  sent(fact) {
    const body = bodyOf(fact)
    const to = body.kind === 'ask-vote' ? fact.node : body.kind === 'vote' && body.granted ? fact.to : null
    return to === null ? null : { node: fact.node, term: body.term, to }
  },
}

export const votesAsked: Extractor<VoteRequestDelivered> = {
  delivered(fact) {
    const body = bodyOf(fact)
    return body.kind === 'ask-vote' ? { node: fact.node, term: body.term, from: fact.from } : null
  },
}
