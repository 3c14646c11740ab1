// Selects the messages and requests of an incident.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { MissionTypes, NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'

type Sent = FactOf<'sent'>
type Acted<F extends Fact> = Extract<F, { kind: 'acted' }>

/** Returns the facts up to the instant of the violation or, in a safe round, of the decision. */
export const historyOf = <S extends MissionTypes>({ facts, decision, violation }: IncidentContext<S>): Fact<S>[] =>
  facts.filter(({ atMs }) => atMs <= (violation ?? decision).atMs)

/** Returns the facts before an action or a Wait, or up to the moment at which a card became overdue. */
export const pastOfDecision = <S extends MissionTypes>({ facts, decision }: IncidentContext<S>): Fact<S>[] =>
  decision.kind === 'acted' ? facts.slice(0, decision.n) : facts.filter(({ atMs }) => atMs <= decision.atMs)

/** Returns the facts that are the sending of a message. */
export const sentIn = <F extends Fact>(facts: readonly F[]) =>
  facts.filter((fact): fact is Extract<F, { kind: 'sent' }> => fact.kind === 'sent')

/** Returns the facts of one kind that precede the fact `end`. */
export const factsBefore = <F extends Fact, Kind extends Fact['kind']>(facts: readonly F[], end: Fact, kind: Kind) =>
  facts.slice(0, end.n).filter((fact): fact is Extract<F, { kind: Kind }> => fact.kind === kind)

/** Returns the ids of the messages that arrive within `facts`. */
export const arrivedIn = (facts: readonly Fact[]): Set<string> =>
  new Set(facts.flatMap(fact => (fact.kind === 'delivered' ? fact.message : [])))

/** Returns whether a fact is an action of one kind. */
export const isAction = <F extends Fact, Kind extends Acted<F>['action']['kind']>(
  fact: F | undefined,
  kind: Kind,
): fact is Acted<F> & { action: { kind: Kind } } => fact?.kind === 'acted' && fact.action.kind === kind

/** Returns the last of the messages from each sender to each receiver. */
export const lastPerLink = <T extends Sent>(messages: readonly T[]): T[] => [
  ...new Map(messages.map(sent => [`${sent.node} ${sent.to}`, sent])).values(),
]

/** Returns the first of the messages from each sender to each receiver. */
export const firstPerLink = <T extends Sent>(messages: readonly T[]): T[] => lastPerLink(messages.toReversed())

/** Returns the sending of the message to which the decision responds, if there is one. */
export const findTrigger = <S extends MissionTypes>({
  facts,
  decision,
}: IncidentContext<S>): FactOf<'sent', S> | undefined => sendingOf(facts, decision)

/** Returns the reply to the request that a fact is about. `facts` may be those of a fork. */
export function replyTo<F extends Fact>(facts: readonly F[], about: Fact | undefined) {
  const request = about !== undefined && 'request' in about ? about.request : null
  return facts.find(
    (fact): fact is Extract<F, { kind: 'replied' }> => fact.kind === 'replied' && fact.request === request,
  )
}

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

/** Returns the sending of every message before the fact `end`, or in the whole round if that is null. */
export const sentBefore = <F extends Fact>(facts: readonly F[], end: Fact | null) => sentIn(facts.slice(0, end?.n))

/** Returns the sending of the message that a fact is about or responds to. */
export function sendingOf<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  about: Fact | undefined,
): FactOf<'sent', S> | undefined {
  const message = about !== undefined && 'message' in about ? about.message : null
  return facts.find((fact): fact is FactOf<'sent', S> => fact.kind === 'sent' && fact.message === message)
}

/** Returns the arrival at the deciding node of the request that an action, a Wait or an overdue card was about. */
export const ownRequestOf = <S extends MissionTypes>({ facts, node, request, decision }: IncidentContext<S>) =>
  facts.findLast(
    (fact): fact is FactOf<'requested', S> =>
      fact.kind === 'requested' && fact.request === request && fact.node === node && fact.n <= decision.n,
  )

/** Returns the arrival at a node of the client request that a fact is about or responds to. */
export function arrivalOfRequest<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  about: Fact | undefined,
): FactOf<'requested', S> | undefined {
  const request = about !== undefined && 'request' in about ? about.request : null
  return facts.find((fact): fact is FactOf<'requested', S> => fact.kind === 'requested' && fact.request === request)
}

/** Returns the change of a clock that an incident's witness cites. Its offset may have outlasted the fault. */
export const findClockChange = ({ witness }: Pick<IncidentContext, 'witness'>): Fact | undefined =>
  witness.findLast(({ kind }) => kind === 'clock-changed')
