import type { ActionButtons } from '../../kit/view.ts'
import type { LatencyBudgetText } from '../en.ts'
import {
  canFailOver,
  hasAllParts,
  isHeadReady,
  isQueueFull,
  missingParts,
  needsFanOut,
  possibleHedges,
  queueLimit,
} from '../protocol.ts'
import type { LatencyBudgetTypes } from '../state.ts'

export const createButtons = (t: LatencyBudgetText['buttons']): ActionButtons<LatencyBudgetTypes> => ({
  'reply-complete': {
    label: t.replyComplete,
    isOffered: (self, request) => !needsFanOut(self, request),
    warning: (self, { request }) => (hasAllParts(self, request) ? null : t.warnIncomplete(missingParts(self, request))),
  },
  'reply-partial': {
    label: t.replyPartial,
    isOffered: (self, request) => !hasAllParts(self, request),
  },
  'fan-out': { label: t.fanOut, isOffered: needsFanOut },
  'fan-out-to-both': {
    label: t.fanOutToBoth,
    isOffered: needsFanOut,
  },
  hedge: {
    label: t.hedge,
    isOffered: (self, request) => possibleHedges(self, request).length > 0,
  },
  'fail-over': {
    label: t.failOver,
    isOffered: (self, { body }) => canFailOver(self, body),
  },
  enqueue: {
    label: t.enqueue,
    warning: self => (isQueueFull(self) ? t.warnQueueFull(queueLimit(self)) : null),
  },
  'shed-load': { label: t.reject },
  serve: {
    label: t.serve,
    isOffered: isHeadReady,
  },
  // Students take the remaining actions only through the sliders at help level L3.
  'set-hedge-delay': {
    label: t.hedgeDelay,
    fields: { hedgeDelayMs: { label: t.hedgeDelay } },
    tradeoff: t.hedgeDelayTradeoff,
    currentValues: self => ({ hedgeDelayMs: self.timings.hedgeDelayMs }),
    isNeverOffered: true,
  },
  'set-give-up-delay': {
    label: t.giveUpDelay,
    fields: { giveUpDelayMs: { label: t.giveUpDelay } },
    tradeoff: t.giveUpDelayTradeoff,
    currentValues: self => ({ giveUpDelayMs: self.timings.giveUpDelayMs }),
    isNeverOffered: true,
  },
  'set-queue-limit': {
    label: t.queueLimit,
    fields: { queueLimit: { label: t.queueLimit } },
    tradeoff: t.queueLimitTradeoff,
    currentValues: self => ({ queueLimit: queueLimit(self) }),
    isNeverOffered: true,
  },
})
