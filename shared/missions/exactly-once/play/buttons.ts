import type { ExactlyOnceText } from '#text/missions/exactly-once'
import type { PendingRequest } from '../../../sim/model/types.ts'
import type { ActionButtons } from '../../kit/view.ts'
import { awaitsAdmission, readyCharge } from '../protocol.ts'
import type { ExactlyOnceTypes, Self } from '../state.ts'

const hasSentCharge = (self: Self, { n }: PendingRequest): boolean => self.memory.attempts[n] !== undefined
const awaitsConfirmation = (self: Self, { n }: PendingRequest): boolean =>
  self.memory.attempts[n]?.confirmedKey === null
const hasReadyCharge = (self: Self): boolean => readyCharge(self) !== undefined

export const createButtons = (t: ExactlyOnceText['buttons']): ActionButtons<ExactlyOnceTypes> => ({
  charge: {
    label: t.charge,
    isOffered: (self, request) => !hasSentCharge(self, request),
  },
  'reply-paid': {
    label: t.paid,
    isOffered: hasSentCharge,
  },
  retry: {
    label: t.retry,
    isOffered: awaitsConfirmation,
  },
  'charge-with-new-key': {
    label: t.retryWithNewKey,
    isOffered: awaitsConfirmation,
  },
  'reply-not-charged': {
    label: t.unpaid,
    isOffered: awaitsConfirmation,
  },
  // Shown only as sliders at help level L3. At lower levels the student decides when to retry.
  'set-backoff': {
    label: t.setBackoff,
    fields: { initialTimeoutMs: { label: t.initialTimeoutField }, backoffMultiplier: { label: t.multiplierField } },
    currentValues: ({ disk: { initialTimeoutMs, backoffMultiplier } }) => ({ initialTimeoutMs, backoffMultiplier }),
    isNeverOffered: true,
  },
  enqueue: {
    label: t.enqueue,
    isOffered: awaitsAdmission,
  },
  reject: {
    label: t.reject,
    isOffered: awaitsAdmission,
  },
  book: {
    label: t.book,
    isOffered: hasReadyCharge,
  },
  'ack-duplicate': { label: t.ackDuplicate, isOffered: hasReadyCharge },
  // Shown only as a slider at help level L3. At lower levels the student decides which charges to accept.
  'set-queue-capacity': {
    label: t.queueCapacity,
    fields: { queueCapacity: { label: t.queueCapacity } },
    currentValues: ({ disk: { queueCapacity } }) => ({ queueCapacity }),
    isNeverOffered: true,
  },
})
