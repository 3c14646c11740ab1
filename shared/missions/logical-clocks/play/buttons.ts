import type { ActionButtons } from '../../kit/view.ts'
import type { LogicalClocksText } from '../en.ts'
import { hasApplied, isDeliverable, isNewOperation, nextTimestamp, pairToCompare, sessionOf } from '../protocol.ts'
import type { LogicalClocksTypes } from '../state.ts'

export const createButtons = (t: LogicalClocksText['buttons']): ActionButtons<LogicalClocksTypes> => ({
  'create-operation': {
    label: t.timestampAndSend,
    fields: { timestamp: { label: t.timestampField } },
    isOffered: (_self, { operation }) => operation.kind === 'place',
    autofill: (self, { operation }) => ({ timestamp: nextTimestamp(self, sessionOf(operation)?.timestamp) }),
  },
  apply: {
    label: t.apply,
    fields: { timestamp: { label: t.timestampField } },
    isOffered: isNewOperation,
    autofill: (self, { body }) => ({ timestamp: nextTimestamp(self, body.entry.timestamp) }),
    warning: (self, { message: { body, handled } }) =>
      handled || isDeliverable(self, body.entry) ? null : t.warnMissingDependency(body.entry.id),
  },
  ack: {
    label: t.acknowledge,
    isOffered: (self, { body, handled }) => !handled && hasApplied(self, body.entry.id),
  },
  'record-ack': { label: t.recordAck },
  retransmit: {
    label: t.retransmit,
    isOffered: self => self.disk.outbox.length > 0,
  },
  'set-retransmit-interval': {
    label: t.changeInterval,
    fields: { retransmitIntervalMs: { label: t.intervalField } },
    currentValues: self => ({ retransmitIntervalMs: self.disk.retransmitIntervalMs }),
    isOffered: (_self, subject) => subject === null,
  },
  answer: {
    label: t.answer,
    fields: {
      relation: { label: t.relationField, names: { before: t.before, after: t.after, concurrent: t.concurrent } },
    },
    isOffered: (self, { operation }) => operation.kind === 'compare' && pairToCompare(self) !== null,
  },
  'answer-no-pair': {
    label: t.tooFew,
    isOffered: (self, { operation }) => operation.kind === 'compare' && pairToCompare(self) === null,
  },
})
