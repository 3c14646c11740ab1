// Finds the facts that a story draws: replies, and a few of the many transmissions that carry the same update.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { MissionTypes, NodeId } from '../../sim/model/types.ts'

/**
 * Returns the first message on a link that `carries` an update and, if that is another one, the first to arrive. If
 * none arrives within `facts`, it returns the first and the last.
 */
export function transmissionsOf<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  [from, to]: readonly [NodeId | null, NodeId | null],
  carries: (body: S['message']) => boolean,
): FactOf<'sent', S>[] {
  const attempts = facts.filter(
    (fact): fact is FactOf<'sent', S> =>
      fact.kind === 'sent' && fact.node === from && fact.to === to && carries(fact.body),
  )
  const byId = new Map(attempts.map(sent => [sent.message, sent]))
  const arrival = facts.find(fact => fact.kind === 'delivered' && byId.has(fact.message))
  const last = arrival?.kind === 'delivered' ? byId.get(arrival.message) : attempts.at(-1)
  return attempts.filter((sent, index) => index === 0 || sent === last)
}

/** Returns the reply to the request that a fact is about. `facts` may be those of a fork. */
export function findReplyTo<F extends Fact>(
  facts: readonly F[],
  about: Fact | undefined,
): Extract<F, { kind: 'replied' }> | undefined {
  const request = about !== undefined && 'request' in about ? about.request : null
  return facts.find(
    (fact): fact is Extract<F, { kind: 'replied' }> => fact.kind === 'replied' && fact.request === request,
  )
}
