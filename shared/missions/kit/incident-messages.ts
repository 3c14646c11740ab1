// Selects the messages and requests of an incident.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { FactNo, MissionTypes, NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { partitionPoint } from '../../util/collections.ts'
import { factsOfKind, factsOfMessage, factsOfRequest, sentOnLink } from './fact-index.ts'

/** The facts from the number `start` to just before `end`. */
export type FactSpan = { start?: FactNo; end?: FactNo }

type Sent = FactOf<'sent'>
type Acted<F extends Fact> = Extract<F, { kind: 'acted' }>

/** Returns the number of the first fact after the instant of the violation or, in a safe round, of the decision. */
export const historyEndOf = ({ facts, decision, violation }: IncidentContext): FactNo =>
  partitionPoint(facts, ({ atMs }) => atMs <= (violation ?? decision).atMs)

/** Returns the facts before `historyEndOf`. */
export const historyOf = <S extends MissionTypes>(incident: IncidentContext<S>): Fact<S>[] =>
  incident.facts.slice(0, historyEndOf(incident))

/** Returns the facts before an action or a Wait, or up to the moment at which a card became overdue. */
export const pastOfDecision = <S extends MissionTypes>({ facts, decision }: IncidentContext<S>): Fact<S>[] =>
  decision.kind === 'acted'
    ? facts.slice(0, decision.n)
    : facts.slice(
        0,
        partitionPoint(facts, ({ atMs }) => atMs <= decision.atMs),
      )

/** Returns the facts that are the sending of a message. */
export const sentIn = <F extends Fact>(facts: readonly F[]) =>
  facts.filter((fact): fact is Extract<F, { kind: 'sent' }> => fact.kind === 'sent')

/** Returns the facts of one kind that precede the fact `end`. */
export const factsBefore = <F extends Fact, Kind extends Fact['kind']>(facts: readonly F[], end: Fact, kind: Kind) =>
  factsOfKind(facts, kind, end.n).filter((fact): fact is Extract<F, { kind: Kind }> => fact.kind === kind)

/** Returns the ids of the messages that arrive within `facts`. */
export const arrivedIn = (facts: readonly Fact[]): Set<string> =>
  new Set(facts.flatMap(fact => (fact.kind === 'delivered' ? fact.message : [])))

/** Returns whether a message arrives before the fact numbered `end`. */
export const hasArrived = (facts: readonly Fact[], { message }: Sent, end: FactNo): boolean =>
  factsOfMessage(facts, message, end).some(({ kind }) => kind === 'delivered')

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
  return factsOfRequest(facts, request).find((fact): fact is Extract<F, { kind: 'replied' }> => fact.kind === 'replied')
}

/**
 * Returns the first message on a link that `carries` an update and, if that is another one, the first to arrive. If
 * none arrives, it returns the first and the last. It considers only the facts within the span.
 */
export function transmissionsOf<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  [from, to]: readonly [NodeId | null, NodeId | null],
  carries: (body: S['message']) => boolean,
  { start = 0, end = Infinity }: FactSpan = {},
): FactOf<'sent', S>[] {
  const attempts = sentOnLink(facts, `${from} ${to}`, end).filter(
    (fact): fact is FactOf<'sent', S> => fact.n >= start && fact.kind === 'sent' && carries(fact.body),
  )
  let last = attempts.at(-1)
  let firstArrival = end
  for (const sent of attempts) {
    if (sent.n > firstArrival) break
    const arrival = factsOfMessage(facts, sent.message, firstArrival).find(({ kind }) => kind === 'delivered')
    if (arrival !== undefined) [last, firstArrival] = [sent, arrival.n]
  }
  return attempts.filter((sent, index) => index === 0 || sent === last)
}

/** Returns the sending of the message that a fact is about or responds to. */
export function sendingOf<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  about: Fact | undefined,
): FactOf<'sent', S> | undefined {
  const message = about !== undefined && 'message' in about ? about.message : null
  return factsOfMessage(facts, message).find((fact): fact is FactOf<'sent', S> => fact.kind === 'sent')
}

/** Returns the arrival at the deciding node of the request that an action, a Wait or an overdue card was about. */
export const ownRequestOf = <S extends MissionTypes>({ facts, node, request, decision }: IncidentContext<S>) =>
  factsOfRequest(facts, request, decision.n + 1).findLast(
    (fact): fact is FactOf<'requested', S> => fact.kind === 'requested' && fact.node === node,
  )

/** Returns the arrival at a node of the client request that a fact is about or responds to. */
export function arrivalOfRequest<S extends MissionTypes>(
  facts: readonly Fact<S>[],
  about: Fact | undefined,
): FactOf<'requested', S> | undefined {
  const request = about !== undefined && 'request' in about ? about.request : null
  return factsOfRequest(facts, request).find((fact): fact is FactOf<'requested', S> => fact.kind === 'requested')
}

/** Returns the change of a clock that an incident's witness cites. Its offset may have outlasted the fault. */
export const findClockChange = ({ witness }: Pick<IncidentContext, 'witness'>): Fact | undefined =>
  witness.findLast(({ kind }) => kind === 'clock-changed')
