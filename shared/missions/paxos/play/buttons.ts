import type { ActionButtons } from '../../kit/view.ts'
import type { PaxosText } from '../en.ts'
import { isSafeToReply, pendingAttempts, phaseOf, shouldAnnounce } from '../protocol.ts'
import type { Phase } from '../protocol.ts'
import type { PaxosTypes, Self } from '../state.ts'

const inPhase =
  (...phases: Phase[]) =>
  (self: Self, { operation }: Self['requests'][number]): boolean =>
    phases.includes(phaseOf(self, operation.flight))

export const createButtons = (t: PaxosText['buttons']): ActionButtons<PaxosTypes> => ({
  // The acceptor's buttons have no warnings, because comparing the ballot with the promise is the student's task.
  promise: { label: t.promise },
  accept: { label: t.accept },
  reject: {
    label: t.reject,
  },
  prepare: {
    label: t.prepare,
    isOffered: inPhase('idle'),
  },
  propose: {
    label: t.propose,
    fields: { value: { label: t.gateField } },
    isOffered: inPhase('preparing', 'prepared'),
    warning: (self, { request }) =>
      phaseOf(self, request.operation.flight) === 'preparing' ? t.warnTooFewPromises : null,
  },
  reply: {
    label: t.reply,
    isOffered: inPhase('proposed', 'chosen'),
    warning: (self, { request }) => (isSafeToReply(self, request.operation.flight) ? null : t.warnNotChosen),
  },
  retry: {
    label: t.retry,
    isOffered: self => pendingAttempts(self).length > 0,
  },
  announce: {
    label: t.announce,
    isOffered: shouldAnnounce,
  },
  // Appears only as sliders at help level L3. At lower levels the student decides when to retry.
  'set-backoff': {
    label: t.setBackoff,
    fields: { backoffMs: { label: t.backoffField }, jitterMs: { label: t.jitterField } },
    tradeoff: t.backoffTradeoff,
    currentValues: ({ disk: { backoffMs, jitterMs } }) => ({ backoffMs, jitterMs }),
    isNeverOffered: true,
  },
})
