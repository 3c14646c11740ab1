// The decision cards of `quorum-store`: one for each request that the node coordinates.

import type { DecisionOption, Situation } from '../../../sim/model/view/play.ts'
import { waitOption } from '../../kit/play.ts'
import {
  activeRequests,
  isPastHalfOfTimeout,
  nextVersionCounter,
  responseCount,
  resultOf,
  upToDateCount,
} from '../protocol.ts'
import type { Action, ActiveRequest, QuorumStoreTypes, Self } from '../state.ts'
import type { PlayText } from './en.ts'

type Card = Pick<Situation<QuorumStoreTypes>, 'facts' | 'rule' | 'options'>

function cardFor({ request, coordination }: ActiveRequest, { cards: t }: PlayText): Card {
  const { operation } = request
  const { key, readQuorum, writeQuorum } = operation
  const option = (kind: Action['kind'], label: string): DecisionOption<QuorumStoreTypes> => ({
    id: kind,
    label,
    choice: { kind, request: request.n },
  })
  const lastOptions = [option('reply-fail', t.fail), waitOption(t.wait)]
  const { value } = resultOf(coordination)
  if (coordination.phase === 'store')
    return {
      facts: t.storing(key, value, coordination.acks.length),
      rule: t.replyRule(writeQuorum),
      options: [
        operation.kind === 'read' ? option('reply-value', t.returnValue(value)) : option('reply-ok', t.confirm),
        ...lastOptions,
      ],
    }
  return operation.kind === 'read'
    ? {
        facts: t.reading(key, responseCount(coordination)),
        rule: t.readRule(readQuorum, writeQuorum),
        options: [
          option('reply-value', t.returnValue(value)),
          option('write-back', t.writeBack(value)),
          ...lastOptions,
        ],
      }
    : {
        facts: t.writing(key, operation.value, responseCount(coordination)),
        rule: t.writeRule(readQuorum),
        options: [
          option('store', t.storeNext(nextVersionCounter(coordination))),
          option('store-with-timestamp', t.storeByClock),
          ...lastOptions,
        ],
      }
}

export const listSituations = (self: Self, t: PlayText): Situation<QuorumStoreTypes>[] =>
  activeRequests(self).map(active => {
    const { request, coordination } = active
    return {
      key: `request ${request.n}`,
      revision: [
        coordination.phase,
        responseCount(coordination),
        upToDateCount(coordination),
        isPastHalfOfTimeout(self, request),
      ].join(' '),
      event: { on: 'request', request },
      sinceMs: request.atMs,
      deadlineMs: request.deadlineAtMs,
      ...cardFor(active, t),
    }
  })
