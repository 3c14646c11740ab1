import { majority } from '../../kit/protocol.ts'
import type { ActionButtons } from '../../kit/view.ts'
import type { ElectionText } from '../en.ts'
import {
  electionTimeoutMs,
  hasWonElection,
  holdsLease,
  isCandidate,
  isLeader,
  isUnanswered,
  isVoteDelayed,
  MANUAL_TIMEOUT_MS_MIN,
  voteMistake,
} from '../protocol.ts'
import type { ElectionTypes } from '../state.ts'

export const createButtons = (t: ElectionText['buttons']): ActionButtons<ElectionTypes> => ({
  'start-election': {
    label: t.startElection,
    isOffered: self => !isLeader(self),
    warning(self) {
      if (hasWonElection(self)) return t.warnAlreadyWon
      if (!isVoteDelayed(self)) return null
      return self.memory.leader === null ? t.warnJustRestarted : t.warnLeaderAlive
    },
  },
  'resend-request-vote': {
    label: t.requestAgain,
    isOffered: isCandidate,
  },
  'become-leader': {
    label: t.lead,
    isOffered: isCandidate,
    warning: self =>
      self.memory.votes.length < majority(self) ? t.warnNoMajority(self.memory.votes.length, majority(self)) : null,
  },
  heartbeat: {
    label: t.heartbeat,
    isOffered: isLeader,
  },
  'step-down': {
    label: t.stepDown,
    isOffered: self => self.memory.role !== 'follower',
  },
  'set-timeout': {
    label: t.changeTimeout,
    fields: { timeoutMs: { label: t.timeoutField } },
    currentValues: self => ({ timeoutMs: Math.max(MANUAL_TIMEOUT_MS_MIN, electionTimeoutMs(self)) }),
    resetToAuto: ({ disk, memory }) =>
      disk.manualTimeoutMs === null ? [] : [{ kind: 'set-random-timeout', timeoutMs: memory.randomTimeoutMs }],
    isOffered: self => !isLeader(self),
  },
  // A student takes this action only through the slider's reset button.
  'set-random-timeout': {
    label: t.drawTimeout,
    fields: { timeoutMs: { label: t.timeoutField } },
    isNeverOffered: true,
  },
  'grant-vote': {
    label: t.grant,
    isOffered: (self, message) => !message.handled || (isUnanswered(self, message) && !isVoteDelayed(self)),
    warning(self, { message }) {
      const mistake = voteMistake(self, message)
      if (mistake?.code === 'old-term') return t.warnOldTerm(mistake.term)
      if (mistake?.code === 'second-vote') return t.warnSecondVote(mistake.firstChoice, mistake.term)
      return mistake === null ? null : t.warnEarlyVote
    },
  },
  'deny-vote': { label: t.deny },
  'count-vote': {
    label: t.count,
    isOffered: (self, { from, body, handled }) =>
      !handled && body.granted && !isLeader(self) && !self.memory.votes.includes(from),
  },
  'ack-heartbeat': { label: t.acknowledge },
  'record-ack': { label: t.note },
  'adopt-term': {
    label: t.adoptTerm,
    // Also offered on a handled message, because a heartbeat may have been acknowledged automatically.
    isOffered: (self, { body }) => body.term > self.disk.term && body.kind !== 'request-vote',
  },
  serve: {
    label: t.serve,
    warning: self => (holdsLease(self) ? null : isLeader(self) ? t.warnNoLease : t.warnNotLeader),
  },
  redirect: {
    label: t.redirect,
  },
})
