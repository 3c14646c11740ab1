import { majority } from '../../kit/protocol.ts'
import { conflictingVote } from '../../kit/raft.ts'
import type { ActionButtons } from '../../kit/view.ts'
import type { ReplicatedLogText } from '../en.ts'
import {
  appliedResult,
  findConflict,
  hasEntry,
  hasUnappliedEntries,
  hasWonElection,
  heartbeatIntervalMs,
  isCandidate,
  isInLog,
  isLeader,
  majorityMatchIndex,
  needsCatchUp,
  replicaCount,
  timeoutMinMs,
  voteCount,
  wouldTruncate,
} from '../protocol.ts'
import type { AppendEntries, ReplicatedLogTypes, Self } from '../state.ts'

type ButtonText = ReplicatedLogText['buttons']

/** Returns a warning against accepting an AppendEntries that the node should reject, or null. */
function shouldRejectWarning({ disk }: Self, { term, prevLog }: AppendEntries, t: ButtonText): string | null {
  if (term < disk.term) return t.warnStaleTerm(term)
  return hasEntry(disk.log, prevLog) ? null : t.warnNoPrevEntry(prevLog)
}

export const createButtons = (t: ButtonText): ActionButtons<ReplicatedLogTypes> => ({
  accept: {
    label: t.accept,
    warning(self, { message: { body } }) {
      const conflictIndex = findConflict(self.disk.log, body)
      return shouldRejectWarning(self, body, t) ?? (conflictIndex === null ? null : t.warnConflict(conflictIndex))
    },
  },
  reject: { label: t.reject },
  'truncate-and-accept': {
    label: t.truncate,
    isOffered: ({ disk: { log } }, { body, handled }) => !handled && wouldTruncate(log, body),
    warning: (self, { message }) => shouldRejectWarning(self, message.body, t),
  },
  commit: {
    label: t.commit,
    fields: { index: { label: t.indexField } },
    isOffered: self => isLeader(self) && self.memory.commitIndex < self.disk.log.length,
    // No warning for an earlier term's entry on a majority: students are meant to discover Figure 8 of the paper.
    warning: (self, { index }) =>
      index > majorityMatchIndex(self)
        ? t.warnTooFewReplicas(index, replicaCount(self, index), self.peers.length + 1)
        : null,
  },
  'become-leader': {
    label: t.lead,
    isOffered: isCandidate,
    warning: self => (hasWonElection(self) ? null : t.warnNoMajority(voteCount(self), majority(self))),
  },
  append: {
    label: t.append,
    isOffered: (self, request) => isLeader(self) && !isInLog(self, request),
  },
  heartbeat: { label: t.heartbeat, isOffered: isLeader },
  'catch-up': { label: t.catchUp, isOffered: needsCatchUp },
  'grant-vote': {
    label: t.grant,
    // No warning for a candidate whose log is behind: comparing the logs is the student's task.
    warning(self, { message }) {
      const { term } = message.body
      if (term < self.disk.term) return t.warnStaleTerm(term)
      const votedFor = conflictingVote(self, message)
      return votedFor === null ? null : t.warnSecondVote(votedFor, term)
    },
  },
  'deny-vote': { label: t.deny },
  'start-election': {
    label: t.startElection,
    isOffered: self => !isLeader(self),
    warning: ({ memory, clockMs, timings }) =>
      memory.leader !== null && clockMs < memory.electionTimerStartedAtMs + timings.timeoutMinMs
        ? t.warnLeaderAlive(memory.leader)
        : null,
  },
  'resend-request-vote': {
    label: t.requestAgain,
    isOffered: isCandidate,
  },
  // Appears only as sliders, at help level L3. At lower levels, students decide for themselves when to start an
  // election.
  'set-timing': {
    label: t.setTiming,
    fields: { timeoutMinMs: { label: t.timeoutField }, heartbeatIntervalMs: { label: t.heartbeatField } },
    tradeoff: t.timingTradeoff,
    currentValues: self => ({ timeoutMinMs: timeoutMinMs(self), heartbeatIntervalMs: heartbeatIntervalMs(self) }),
    isNeverOffered: true,
  },
  apply: {
    label: t.apply,
    isOffered: hasUnappliedEntries,
  },
  reply: {
    label: t.reply,
    // Also offered to a leader that has not appended the request yet, to tempt the student to bypass the log.
    isOffered: (self, request) => appliedResult(self, request) !== null || (isLeader(self) && !isInLog(self, request)),
    warning: (self, { request }) => (appliedResult(self, request) === null ? t.warnNotApplied : null),
  },
  redirect: {
    label: t.redirect,
    isOffered: (self, request) => !isLeader(self) && self.memory.leader !== null && !isInLog(self, request),
  },
})
