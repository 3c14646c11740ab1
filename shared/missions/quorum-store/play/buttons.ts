import type { ActionButtons } from '../../kit/view.ts'
import type { QuorumStoreText } from '../en.ts'
import { activeRequests, coordinationOf, findCoordination, responseCount, upToDateCount } from '../protocol.ts'
import { quorumSizes } from '../state.ts'
import type { Coordination, Operation, QuorumStoreTypes, Request, Self } from '../state.ts'

/** Offers a button for one kind of operation, in the given phases. */
const offeredFor =
  (kind: Operation['kind'], ...phases: Coordination['phase'][]) =>
  (self: Self, request: Request): boolean =>
    request.operation.kind === kind && phases.some(phase => phase === coordinationOf(self, request)?.phase)

const ackCount = (self: Self, request: Request): number => coordinationOf(self, request)?.acks.length ?? 0

export function createButtons(t: QuorumStoreText['buttons']): ActionButtons<QuorumStoreTypes> {
  function readQuorumWarning(self: Self, { request }: { request: Request }): string | null {
    const coordination = coordinationOf(self, request)
    const count = coordination === undefined ? 0 : responseCount(coordination)
    return count < request.operation.readQuorum ? t.warnTooFewResponses(count, request.operation.readQuorum) : null
  }

  function writeQuorumWarning(self: Self, { request }: { request: Request }): string | null {
    const count = ackCount(self, request)
    return count < request.operation.writeQuorum ? t.warnTooFewAcks(count, request.operation.writeQuorum) : null
  }

  return {
    query: {
      label: t.query,
      isOffered: (self, request) => coordinationOf(self, request) === undefined,
    },
    store: {
      label: t.store,
      isOffered: offeredFor('write', 'query'),
      warning: readQuorumWarning,
    },
    'store-with-timestamp': {
      label: t.storeWithTimestamp,
      isOffered: offeredFor('write', 'query'),
      warning: () => t.warnClockSkew,
    },
    'write-back': {
      label: t.writeBack,
      isOffered: offeredFor('read', 'query'),
      warning: readQuorumWarning,
    },
    'reply-value': {
      label: t.replyValue,
      isOffered: offeredFor('read', 'query', 'store'),
      warning(self, action) {
        const coordination = coordinationOf(self, action.request)
        if (coordination === undefined) return null
        if (coordination.phase === 'store') return writeQuorumWarning(self, action)
        const count = upToDateCount(coordination)
        const { writeQuorum } = action.request.operation
        return (
          readQuorumWarning(self, action) ?? (count < writeQuorum ? t.warnNeedsWriteBack(count, writeQuorum) : null)
        )
      },
    },
    'reply-ok': {
      label: t.replyOk,
      isOffered: offeredFor('write', 'store'),
      warning: writeQuorumWarning,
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
  }
}
