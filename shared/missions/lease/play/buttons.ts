import type { LeaseText } from '#text/missions/lease'
import type { ActionButtons } from '../../kit/view.ts'
import {
  activeWaiters,
  canAcquire,
  canBegin,
  canFinish,
  canRelease,
  canReplyWithoutLock,
  canRetry,
  canSend,
  canWrite,
  hasWaiters,
  isAwaitedReadReply,
  isAwaitedWriteAck,
  isDuplicateAccess,
  isForHeldLease,
  isGrantedAcquire,
  isNewAcquire,
  isUnwantedGrant,
  isWantedGrant,
  needsDecision,
  needsHandling,
  releasesLatestGrant,
} from '../queries.ts'
import { lockServiceId } from '../state.ts'
import type { LeaseTypes, Self } from '../state.ts'

const batchCount = ({ memory }: Self): number | null => memory.lease?.batch?.count ?? null

export const createButtons = (t: LeaseText['buttons']): ActionButtons<LeaseTypes> => ({
  write: {
    label: self => t.write({ count: batchCount(self) ?? 0 }),
    isOffered: canWrite,
  },
  'begin-batch': {
    label: t.begin,
    isOffered: canBegin,
  },
  'finish-batch': { label: t.finish, isOffered: canFinish },
  'send-write': { label: t.send, isOffered: canSend },
  acquire: {
    label: self => (self.memory.lease === null ? t.acquire : t.reacquire({ lock: lockServiceId(self.roles) })),
    isOffered: canAcquire,
  },
  'reply-without-lock': {
    label: ({ memory }) => t.replyWithoutLock({ count: memory.lastSeenCount + 1 }),
    isOffered: canReplyWithoutLock,
  },
  release: {
    label: t.release,
    isOffered: canRelease,
  },
  retry: {
    label: t.retry,
    isOffered: canRetry,
  },
  'set-margin': {
    label: t.margin,
    fields: { marginMs: { label: t.margin } },
    currentValues: ({ disk }) => ({ marginMs: disk.marginMs }),
    tradeoff: t.marginTradeoff,
    isNeverOffered: true,
  },
  'accept-grant': {
    label: t.take,
    fields: { start: { label: t.take } },
    isOffered: (self, message) => needsHandling(self, message) && isWantedGrant(self, message),
  },
  'decline-grant': {
    label: t.decline,
    isOffered: (self, message) => needsHandling(self, message) && isUnwantedGrant(self, message),
  },
  'record-read': {
    label: t.noteCount,
    isOffered: (self, message) => needsHandling(self, message) && isAwaitedReadReply(self, message),
  },
  reply: {
    label: t.reply,
    isOffered: (self, message) => needsHandling(self, message) && isAwaitedWriteAck(self, message),
  },
  'abandon-lease': {
    label: t.giveUp,
    isOffered: (self, message) => needsHandling(self, message) && isForHeldLease(self, message),
  },

  grant: {
    label: t.grant,
    isOffered: (self, message) => needsHandling(self, message) && isNewAcquire(self, message),
  },
  enqueue: {
    label: t.enqueue,
    isOffered: (self, message) => needsHandling(self, message) && isNewAcquire(self, message),
  },
  'grant-next': {
    label: self => t.grantTo({ node: activeWaiters(self)[0]?.node ?? '' }),
    isOffered: hasWaiters,
  },
  'resend-grant': {
    label: t.resend,
    isOffered: (self, message) => needsHandling(self, message) && isGrantedAcquire(self, message),
  },
  'free-lock': {
    label: t.acceptRelease,
    isOffered: (self, message) => needsHandling(self, message) && releasesLatestGrant(self, message),
  },
  'set-lease': {
    label: t.leaseDuration,
    fields: { leaseMs: { label: t.leaseDuration } },
    currentValues: ({ disk }) => ({ leaseMs: disk.leaseMs }),
    tradeoff: t.leaseTradeoff,
    isNeverOffered: true,
  },

  'serve-read': {
    label: t.serveRead,
    isOffered: needsDecision,
  },
  'accept-write': {
    label: t.accept,
    isOffered: needsDecision,
  },
  reject: {
    label: t.reject,
    isOffered: needsDecision,
  },
  'resend-reply': {
    label: t.resend,
    isOffered: (self, message) => needsHandling(self, message) && isDuplicateAccess(self, message),
  },
  'set-fence-tolerance': {
    label: t.fenceTolerance,
    fields: { fenceTolerance: { label: t.fenceTolerance } },
    currentValues: ({ disk }) => ({ fenceTolerance: disk.fenceTolerance }),
    tradeoff: t.fenceToleranceTradeoff,
    isNeverOffered: true,
  },
})
