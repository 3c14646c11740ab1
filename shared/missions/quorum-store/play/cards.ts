// The decision cards of `quorum-store`: one for each request that the node coordinates and, in the cooperative setup,
// one for each version that its replica is sent. The buttons at the end label the routine steps and the quorums.

import type { ButtonsText, PlayText } from '#text/missions/quorum-store'
import type { IdleStatus, Situation } from '../../../sim/model/view/play.ts'
import { aboutMessage, aboutRequest, actionOption, requestOption, waitOption } from '../../kit/play.ts'
import type { ActionButtons } from '../../kit/view.ts'
import {
  activeRequests,
  choosesVersionAutomatically,
  coordinationOf,
  knownHolders,
  findCoordination,
  isPastHalfOfTimeout,
  nextVersionCounter,
  responseCount,
  resultOf,
  upToDateCount,
} from '../protocol.ts'
import { comparisonOf, copiesOf, localValue, needsDecision, openStores, writeIdOf } from '../replica.ts'
import { hasManualReplicas, quorumSizes } from '../state.ts'
import type { ActiveRequest, Coordination, Operation, QuorumStoreTypes, Request, Self } from '../state.ts'
import { missingAnswers, requestInFocus } from './board.ts'

type Card = Required<Pick<Situation<QuorumStoreTypes>, 'facts' | 'subject' | 'rule' | 'options'>>

function cardFor({ request, coordination }: ActiveRequest, { cards: t }: PlayText): Card {
  const { operation } = request
  const { key, readQuorum, writeQuorum } = operation
  const lastOptions = [requestOption(t.fail, 'reply-fail', request), waitOption(t.wait)]
  const { value } = resultOf(coordination)
  if (coordination.phase === 'store')
    return {
      facts: t.storing({ count: knownHolders(coordination).length, key, value }),
      subject: t.subject[operation.kind === 'read' ? 'writingBack' : 'storing']({ key, value }),
      rule: t.replyRule({ writeQuorum }),
      options: [
        operation.kind === 'read'
          ? { ...requestOption(t.returnValue({ value }), 'reply-value', request), isRightIfAllowed: true }
          : requestOption(t.confirm, 'reply-ok', request),
        ...lastOptions,
      ],
    }
  const counter = nextVersionCounter(coordination)
  return operation.kind === 'read'
    ? {
        facts: t.reading({ key, count: responseCount(coordination) }),
        subject: t.subject.reading({ key }),
        rule: t.readRule({ readQuorum, writeQuorum }),
        options: [
          requestOption(t.returnValue({ value }), 'reply-value', request),
          requestOption(t.writeBack({ value }), 'write-back', request),
          ...lastOptions,
        ],
      }
    : {
        facts: t.writing({ value: operation.value, key, count: responseCount(coordination) }),
        subject: t.subject.writing({ key, value: operation.value }),
        rule: t.writeRule({ readQuorum }),
        options: [requestOption(t.storeNext({ counter, isShort: counter < 1_000 }), 'store', request), ...lastOptions],
      }
}

const requestSituations = (self: Self, t: PlayText): Situation<QuorumStoreTypes>[] =>
  activeRequests(self)
    .filter(
      ({ request, coordination }) => coordination.phase === 'store' || !choosesVersionAutomatically(self, request),
    )
    .map(active => {
      const { request, coordination } = active
      const card = cardFor(active, t)
      const isOverdue = isPastHalfOfTimeout(self, request)
      return {
        revision: [coordination.phase, responseCount(coordination), upToDateCount(coordination), isOverdue].join(' '),
        ...aboutRequest(request),
        ...card,
        ...(isOverdue && { subject: t.cards.subject.overdue({ subject: card.subject }) }),
      }
    })

const replicaSituations = (self: Self, { cards: { replica: t } }: PlayText): Situation<QuorumStoreTypes>[] =>
  openStores(self).map(store => {
    const comparison = comparisonOf(self, store)
    const note = t.acknowledge
    return {
      key: `store ${writeIdOf(store.body)}`,
      revision: localValue(self, store.body.key).version.join(),
      ...aboutMessage(store),
      // A retransmission must not send the card to the back of the queue.
      sinceMs: (copiesOf(self, store.body).find(({ handled }) => !handled) ?? store).atMs,
      facts: t.facts(comparison),
      subject: t.subject(comparison),
      rule: t.rule,
      options: [
        { ...actionOption(t.overwrite(comparison), { kind: 'overwrite', message: store.n }), note },
        { ...actionOption(t.keep(comparison), { kind: 'keep', message: store.n }), note },
      ],
    }
  })

export const listSituations = (self: Self, t: PlayText): Situation<QuorumStoreTypes>[] => [
  ...replicaSituations(self, t),
  ...requestSituations(self, t),
]

/** Says what the node waits for while no card is due. */
export function describeIdle(
  self: Self,
  situation: Situation<QuorumStoreTypes> | null,
  { idle: t }: PlayText,
): IdleStatus {
  const active = requestInFocus(self, situation)
  if (active === undefined) return hasManualReplicas(self.timings) ? t.noClientOrValue : t.noClient
  const { key } = active.request.operation
  const awaits = missingAnswers(self, active)
  return { facts: t[active.coordination.phase]({ key }), note: t.note, ...(awaits && { awaits }) }
}

/** Offers a button for one kind of operation, in the given phases. */
const offeredFor =
  (kind: Operation['kind'], ...phases: Coordination['phase'][]) =>
  (self: Self, request: Request): boolean =>
    request.operation.kind === kind && phases.some(phase => phase === coordinationOf(self, request)?.phase)

export const createButtons = (t: ButtonsText): ActionButtons<QuorumStoreTypes> => ({
  query: {
    label: t.query,
    isOffered: (self, request) => coordinationOf(self, request) === undefined,
  },
  store: {
    label: t.store,
    isOffered: offeredFor('write', 'query'),
  },
  'store-with-timestamp': {
    label: t.storeWithTimestamp,
    isNeverOffered: true,
  },
  'write-back': {
    label: t.writeBack,
    isOffered: offeredFor('read', 'query'),
  },
  'reply-value': {
    label: t.replyValue,
    isOffered: offeredFor('read', 'query', 'store'),
  },
  'reply-ok': {
    label: t.replyOk,
    isOffered: offeredFor('write', 'store'),
  },
  'reply-fail': {
    label: t.replyFail,
  },
  respond: {
    label: t.respond,
  },
  ack: { label: t.storeLocally },
  overwrite: { label: t.overwrite, isOffered: needsDecision },
  keep: { label: t.keep, isOffered: needsDecision },
  'count-response': {
    label: t.count,
    isOffered: (self, { body, handled }) => !handled && findCoordination(self, body.operationId) !== undefined,
  },
  retransmit: {
    label: t.retransmit,
    isOffered: self => activeRequests(self).length > 0,
  },
  'set-quorum-sizes': {
    label: t.setQuorums,
    fields: { readQuorum: { label: t.readQuorumField }, writeQuorum: { label: t.writeQuorumField } },
    currentValues: self => quorumSizes(self.timings),
  },
})
