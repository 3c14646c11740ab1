// The decision cards of `quorum-store`: one for each request that the node coordinates. The buttons at the end
// label the routine steps and the sliders.

import type { ButtonsText, PlayText } from '#text/missions/quorum-store'
import type { IdleStatus, Situation } from '../../../sim/model/view/play.ts'
import { aboutRequest, requestOption, waitOption } from '../../kit/play.ts'
import type { ActionButtons } from '../../kit/view.ts'
import {
  activeRequests,
  coordinationOf,
  knownHolders,
  findCoordination,
  isPastHalfOfTimeout,
  nextVersionCounter,
  responseCount,
  resultOf,
  upToDateCount,
} from '../protocol.ts'
import { quorumSizes } from '../state.ts'
import type { ActiveRequest, Coordination, Operation, QuorumStoreTypes, Request, Self } from '../state.ts'
import { requestInFocus } from './board.ts'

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
          ? requestOption(t.returnValue({ value }), 'reply-value', request)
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

export const listSituations = (self: Self, t: PlayText): Situation<QuorumStoreTypes>[] =>
  activeRequests(self).map(active => {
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

/** Says what the node waits for while no card is due. */
export function describeIdle(
  self: Self,
  situation: Situation<QuorumStoreTypes> | null,
  { idle: t }: PlayText,
): IdleStatus {
  const active = requestInFocus(self, situation)
  if (active === undefined) return t.noClient
  const { key } = active.request.operation
  return { facts: t[active.coordination.phase]({ key }), note: t.note }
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
