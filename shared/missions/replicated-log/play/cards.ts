// The decision cards of `replicated-log`: AppendEntries, RequestVote, the commit index and the election timeout. Below
// help level L2, client requests have cards too.

import type { ButtonsText, PlayText } from '#text/missions/replicated-log'
import { formatByKind } from '../../../i18n/message.ts'
import type { InboxMessage, Level, PendingRequest } from '../../../sim/model/types.ts'
import type { IdleStatus, MissingAnswers, Situation } from '../../../sim/model/view/play.ts'
import { handlesMessagesManually } from '../../kit/defaults.ts'
import { aboutRequest, aboutTimer, actionOption, awaitMajority, waitOption } from '../../kit/play.ts'
import { isMessage, majority } from '../../kit/protocol.ts'
import { conflictingVote } from '../../kit/raft.ts'
import type { ActionButtons } from '../../kit/view.ts'
import { hasLostQuorum, hasWonPreVote, preVoters, usesPreVote } from '../extensions.ts'
import { lastNewIndex } from '../log.ts'
import {
  appliedResult,
  hasUnappliedEntries,
  hasWonElection,
  isCandidate,
  isInLog,
  isLeader,
  majorityMatchIndex,
  needsCatchUp,
  needsDecision,
  replicaCount,
  voteCount,
  wouldTruncate,
} from '../protocol.ts'
import type { AppendMessage, Operation, ReplicatedLogTypes, RequestVote, Self } from '../state.ts'
import { electionDueAtMs, electionTimeoutMs, heartbeatIntervalMs, isAtHumanPace, timeoutMinMs } from '../timeouts.ts'
import { entriesAfter } from './describe.ts'

type LogSituation = Situation<ReplicatedLogTypes>
type Card = Pick<LogSituation, 'facts' | 'subject' | 'unblocks' | 'rule' | 'options'>
type CardText = PlayText['cards']

const COMMIT_OPTIONS_MAX = 3
/** In a stage, a node is asked about an election at most this long before its timeout. */
const TIMEOUT_NOTICE_MS = 6_000
/** A node counts as silent after this many heartbeat intervals, which is before an election timeout expires. */
export const SILENT_HEARTBEATS = 2

/**
 * Returns how long the election timer has run and how long it lasts, in whole seconds. They are equal once it expires.
 */
export function electionTimerSeconds(self: Self): { elapsed: number; timeout: number } {
  const timeout = Math.ceil(electionTimeoutMs(self) / 1_000)
  const remaining = Math.max(0, Math.ceil((electionDueAtMs(self) - self.clockMs) / 1_000))
  return { elapsed: Math.max(0, timeout - remaining), timeout }
}

function appendCard({ disk }: Self, { n, from, body }: AppendMessage, t: CardText): Card {
  const facts = t.appendEntries({
    node: from,
    term: body.term,
    ...entriesAfter(body.prevLog.index, body.commands.length),
  })
  const options = [
    actionOption(t.accept, { kind: 'accept', message: n }),
    actionOption(t.reject, { kind: 'reject', message: n }),
  ]
  return wouldTruncate(disk.log, body)
    ? {
        facts,
        subject: facts,
        rule: t.truncateRule,
        options: [...options, actionOption(t.truncate, { kind: 'truncate-and-accept', message: n })],
      }
    : { facts, subject: facts, rule: t.appendRule, options }
}

function voteCard(self: Self, message: InboxMessage<RequestVote>, t: CardText): Card {
  const { n, from, body } = message
  const votedFor = conflictingVote(self, message)
  const winner = body.term === self.disk.term ? self.memory.leader : null
  const sentences = [(winner === null ? t.requestVote : t.lateRequestVote)({ node: from, term: body.term })]
  if (votedFor !== null) sentences.push(t.votedFor({ node: votedFor }))
  else if (winner !== null) sentences.push(t.alreadyLeads({ node: winner }))
  if (body.term < self.disk.term) sentences.push(t.ownTerm({ term: self.disk.term }))
  return {
    facts: sentences.join(' '),
    subject: t.requestVote({ node: from, term: body.term }),
    unblocks: winner === null,
    rule: t.voteRule,
    options: [
      actionOption(t.grant, { kind: 'grant-vote', message: n }),
      actionOption(t.deny, { kind: 'deny-vote', message: n }),
    ],
  }
}

/** A retransmitted message keeps the place of its first copy in the queue, and its latest copy is answered. */
function messageSituations(self: Self, t: CardText): LogSituation[] {
  const situations = new Map<string, LogSituation>()
  for (const message of self.inbox) {
    const event = { on: 'message', message } as const
    if (message.handled || !needsDecision(self, event)) continue
    const add = (subject: string, card: Card): void => {
      const key = `${message.from} ${message.body.term} ${subject}`
      const sinceMs = situations.get(key)?.sinceMs ?? message.atMs
      situations.set(key, { key, revision: '', event, sinceMs, deadlineMs: null, ...card })
    }
    if (isMessage(message, 'request-vote')) add('vote', voteCard(self, message, t))
    if (isMessage(message, 'append-entries'))
      add(`entries ${message.body.prevLog.index} ${lastNewIndex(message.body)}`, appendCard(self, message, t))
  }
  return [...situations.values()]
}

/**
 * Returns the indexes that a leader is asked about: the uncommitted entries that it has sent, whether or not anybody
 * has acknowledged them. Of a long backlog, it returns the newest, and those at the end of what a majority has.
 */
export function commitCandidates(self: Self): number[] {
  if (!isLeader(self)) return []
  const { commitIndex, nextIndex } = self.memory
  const last = Math.min(self.disk.log.length, Math.max(...Object.values(nextIndex)) - 1)
  const first = Math.max(commitIndex + 1, Math.min(majorityMatchIndex(self) - 1, last - COMMIT_OPTIONS_MAX + 1))
  if (first > last) return []
  return [...Array.from({ length: Math.min(COMMIT_OPTIONS_MAX - 1, last - first) }, (_, n) => first + n), last]
}

/** Returns whether no peer has acknowledged the entry yet, but a majority is in touch and so soon will. */
function awaitsFirstAck(self: Self, index: number): boolean {
  const sinceMs = self.clockMs - SILENT_HEARTBEATS * heartbeatIntervalMs(self)
  const inTouch = Object.values(self.memory.lastMessage).filter(({ atMs }) => atMs > sinceMs)
  return replicaCount(self, index) === 1 && inTouch.length + 1 >= majority(self)
}

function commitSituation(self: Self, t: CardText): LogSituation[] {
  const indexes = commitCandidates(self)
  const [first] = indexes
  if (first === undefined || (isAtHumanPace(self) && awaitsFirstAck(self, first))) return []
  const { disk, memory } = self
  const lastIndex = isAtHumanPace(self) ? Math.max(...Object.values(memory.nextIndex)) - 1 : indexes.at(-1)
  const deadlines = self.requests.filter(request => isInLog(self, request)).map(({ deadlineAtMs }) => deadlineAtMs)
  const deadlineMs = deadlines.length === 0 ? null : Math.min(...deadlines)
  return [
    {
      key: `commit ${disk.term} ${memory.commitIndex}`,
      // The card returns after an acknowledgement, when another entry has been sent, and when a client has given up.
      revision: [replicaCount(self, first), majorityMatchIndex(self), lastIndex, deadlineMs].join(),
      event: { on: 'timer', name: 'commit', dueMs: memory.majorityMatchAdvancedAtMs },
      sinceMs: memory.commitAdvancedAtMs,
      deadlineMs,
      facts: t.replicated({
        term: disk.term,
        index: first,
        replicas: replicaCount(self, first),
        nodes: self.peers.length + 1,
      }),
      subject: t.commitSubject,
      rule: t.commitRule,
      options: [
        ...indexes.map(index => ({
          ...actionOption(t.commit({ index }), { kind: 'commit', index }),
          id: `commit ${index}`,
        })),
        waitOption(t.wait),
      ],
    },
  ]
}

function electionSituation(self: Self, t: CardText): LogSituation[] {
  const { leader, electionTimerStartedAtMs } = self.memory
  const dueMs = electionDueAtMs(self)
  const silentAtMs = Math.min(dueMs, electionTimerStartedAtMs + SILENT_HEARTBEATS * heartbeatIntervalMs(self))
  const sinceMs = isAtHumanPace(self) ? Math.max(silentAtMs, dueMs - TIMEOUT_NOTICE_MS) : silentAtMs
  const isExpired = self.clockMs >= dueMs
  if (isLeader(self) || self.clockMs < sinceMs || (hasWonElection(self) && !isExpired)) return []
  const silence = leader === null ? t.noLeader : t.silentLeader({ node: leader })
  const state = isCandidate(self) ? t.votes({ votes: voteCount(self), needed: majority(self) }) : silence
  return [
    {
      key: `election ${electionTimerStartedAtMs}`,
      revision: String(isExpired),
      ...aboutTimer('election', dueMs, sinceMs),
      facts: `${state} ${t.timer(electionTimerSeconds(self))}`,
      subject: silence,
      rule: usesPreVote(self) ? t.preVoteRule : t.electionRule,
      options: [
        usesPreVote(self)
          ? actionOption(t.requestPreVotes, { kind: 'request-pre-votes' })
          : actionOption(t.startElection, { kind: 'start-election' }),
        waitOption(t.wait),
      ],
    },
  ]
}

/** Returns the card for a client's request, or null while the node can do nothing for it. */
function requestCard(self: Self, request: PendingRequest<Operation>, t: CardText): Card | null {
  const { leader } = self.memory
  const fields = { request: request.n }
  const reply = actionOption(t.reply, { kind: 'reply', ...fields })
  const facts = formatByKind(t.request, request.operation)
  if (request.operation.kind === 'check') return { facts, rule: t.checkRule, options: [reply] }
  if (appliedResult(self, request) !== null)
    return { facts: `${facts} ${t.applied}`, rule: t.requestRule, options: [reply] }
  if (isInLog(self, request) || leader === null) return null
  const forward = isLeader(self)
    ? actionOption(t.append, { kind: 'append', ...fields })
    : actionOption(t.redirect({ node: leader }), { kind: 'redirect', ...fields, to: leader })
  return { facts, subject: facts, rule: t.requestRule, options: [reply, forward] }
}

const requestSituations = (self: Self, t: CardText): LogSituation[] =>
  self.requests.flatMap(request => {
    const card = requestCard(self, request, t)
    if (card === null) return []
    return [{ revision: '', ...aboutRequest(request), ...card }]
  })

export const listSituations = (self: Self, level: Level, { cards: t }: PlayText): LogSituation[] => [
  ...messageSituations(self, t),
  ...commitSituation(self, t),
  ...electionSituation(self, t),
  ...(handlesMessagesManually(level) ? requestSituations(self, t) : []),
]

/** Returns the followers that have not acknowledged an entry. One that rejected it is left out until it is resent. */
function missingAcks(self: Self, index: number): MissingAnswers {
  const { matchIndex, nextIndex } = self.memory
  const holders = self.peers.filter(peer => (matchIndex[peer] ?? 0) >= index)
  const unasked = self.peers.filter(peer => (nextIndex[peer] ?? 0) <= index)
  return awaitMajority(self, [self.id, ...holders], unasked)
}

/** Says what the node waits for in its role. */
export function describeIdle(self: Self, t: PlayText['idle']): IdleStatus {
  const { term, log, votedFor } = self.disk
  const { leader, commitIndex, lastRejection, votes, preVotes } = self.memory
  const index = commitIndex + 1
  if (isLeader(self))
    return commitIndex < log.length
      ? { ...t.uncommitted, facts: t.uncommitted.facts({ index }), awaits: missingAcks(self, index) }
      : t.noClient
  if (isCandidate(self)) {
    const answered = Object.keys(votes)
    const voters = answered.filter(node => votes[node])
    const facts = t.candidate.facts({ term, votes: voters.length })
    return { ...t.candidate, facts, awaits: awaitMajority(self, voters, answered) }
  }
  if (preVotes !== undefined) {
    const voters = preVoters(self)
    const facts = t.preVote.facts({ votes: voters.length, needed: majority(self) })
    return { ...t.preVote, facts, awaits: awaitMajority(self, voters, Object.keys(preVotes)) }
  }
  const note = t.followerNote
  if (leader === null)
    return { facts: votedFor === null || votedFor === self.id ? t.noLeader : t.voted({ node: votedFor }), note }
  return { facts: (lastRejection?.term === term ? t.rejected : t.following)({ node: leader }), note }
}

/** Returns the buttons of the routine cards. */
export const createButtons = (t: ButtonsText): ActionButtons<ReplicatedLogTypes> => ({
  accept: { label: t.accept },
  reject: { label: t.reject },
  'truncate-and-accept': {
    label: t.truncate,
    isOffered: ({ disk: { log } }, { body, handled }) => !handled && wouldTruncate(log, body),
  },
  commit: {
    label: t.commit,
    fields: { index: { label: t.indexField } },
    isOffered: self => isLeader(self) && self.memory.commitIndex < self.disk.log.length,
  },
  'become-leader': {
    label: t.lead,
    isOffered: isCandidate,
  },
  append: {
    label: t.append,
    isOffered: (self, request) => isLeader(self) && !isInLog(self, request),
  },
  heartbeat: { label: t.heartbeat, isOffered: isLeader },
  'catch-up': { label: t.catchUp, isOffered: needsCatchUp },
  'grant-vote': { label: t.grant },
  'deny-vote': { label: t.deny },
  'start-election': {
    label: t.startElection,
    isOffered: self => (usesPreVote(self) ? hasWonPreVote(self) : !isLeader(self)),
  },
  'request-pre-votes': { label: t.requestPreVotes, isOffered: self => usesPreVote(self) && !isLeader(self) },
  'grant-pre-vote': { label: t.grant },
  'deny-pre-vote': { label: t.deny },
  'step-down': { label: t.stepDown, isOffered: hasLostQuorum },
  'resend-request-vote': {
    label: t.requestAgain,
    isOffered: isCandidate,
  },
  'set-timing': {
    label: t.setTiming,
    fields: { timeoutMinMs: { label: t.timeoutField }, heartbeatIntervalMs: { label: t.heartbeatField } },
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
  },
  redirect: {
    label: t.redirect,
    isOffered: (self, request) => !isLeader(self) && self.memory.leader !== null && !isInLog(self, request),
  },
})
