// The decision cards of `election`: a client's request, a RequestVote, the node's own candidacy, and a silent leader.

import type { ButtonsText, PlayText } from '#text/missions/election'
import type { KitText } from '#text/missions/kit'
import type { InboxMessage, NodeId, PendingRequest } from '../../../sim/model/types.ts'
import type { DecisionOption, IdleStatus, MissingAnswers, Situation } from '../../../sim/model/view/play.ts'
import { aboutMessage, aboutRequest, aboutTimer, actionOption, awaitMajority, waitOption } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import type { ActionButtons } from '../../kit/view.ts'
import {
  batchOf,
  electionDueAtMs,
  electionTimeoutMs,
  firstOfEachBatch,
  hasWonElection,
  holdsLease,
  isCandidate,
  isLeader,
  isUnanswered,
  isVoteDelayed,
  knowsLeader,
  MANUAL_TIMEOUT_MS_MIN,
  silenceNoticedAtMs,
} from '../protocol.ts'
import type { ElectionTypes, Message, Self } from '../state.ts'
import { readTimer, supportersOf } from './timeline.ts'

type Card = Situation<ElectionTypes>
type Option = DecisionOption<ElectionTypes>
type CardText = PlayText['cards']

/** Returns the node that leads now, if this node led just before it. */
function replacementOf(self: Self): NodeId | undefined {
  const [previous, current] = self.memory.leaderHistory.slice(-2)
  return knowsLeader(self) && previous?.id === self.id ? current?.id : undefined
}

/** Asks about `request` and the rest of its batch. After Wait, each new client brings the card back. */
function requestCard(self: Self, request: PendingRequest<ElectionTypes['operation']>, t: CardText): Card {
  const { role, leader } = self.memory
  const count = batchOf(self, request).length
  const waitingCount = holdsLease(self) || knowsLeader(self) || count === 1 ? '' : count
  const node = replacementOf(self)
  const facts = node === undefined ? t.request({ count }) : t.requestAfterReplacement({ node, count })
  const peers = self.peers.map((to): Option => ({
    id: to,
    label: t.redirectTo({ node: to }),
    choice: { kind: 'redirect', request: request.n, to },
  }))
  return {
    revision: `${role} ${holdsLease(self)} ${knowsLeader(self) ? leader?.id : ''}${waitingCount}`,
    ...aboutRequest(request),
    facts,
    subject: facts,
    rule: isLeader(self) ? t.leaseRule : t.redirectRule,
    options: [
      actionOption(t.serve, { kind: 'serve', request: request.n }),
      // The last leader that the node heard may be long gone, so naming it does not answer the card.
      leader === null
        ? { id: 'redirect', label: t.redirect, choice: { options: peers } }
        : actionOption(t.redirectToLast({ node: leader.id }), { kind: 'redirect', request: request.n, to: leader.id }),
      ...(isLeader(self) ? [actionOption(t.stepDown, { kind: 'step-down' })] : []),
      waitOption(t.wait),
    ],
  }
}

/** Returns the latest open RequestVote of each candidate and term. A candidate asks again if a vote was lost. */
function openVoteRequests(self: Self): InboxMessage<Message>[] {
  const open = self.inbox.filter(
    message =>
      message.body.kind === 'request-vote' &&
      (!message.handled || (isUnanswered(self, message) && !isVoteDelayed(self))),
  )
  return [...new Map(open.map(message => [`${message.from} ${message.body.term}`, message])).values()]
}

const voteCard = (self: Self, message: InboxMessage<Message>, t: CardText): Card => ({
  key: `vote ${message.from} ${message.body.term}`,
  revision: `${message.n} ${message.handled}`,
  ...aboutMessage(message),
  facts: t.voteRequested({ node: message.from, term: message.body.term }),
  subject: t.voteRequested({ node: message.from, term: message.body.term }),
  unblocks: true,
  rule: isVoteDelayed(self) ? t.voteDelayRule({ delayMs: self.timings.voteDelayMs }) : t.voteRule,
  options: [
    actionOption(t.grant, { kind: 'grant-vote', message: message.n }),
    // A message that has been handled cannot be denied any more, but the node can still withhold its vote.
    message.handled ? waitOption(t.wait) : actionOption(t.deny, { kind: 'deny-vote', message: message.n }),
  ],
})

function candidacyCards(self: Self, t: CardText, kit: KitText): Card[] {
  const { disk, memory, clockMs } = self
  const dueMs = electionDueAtMs(self)
  const hasTimedOut = clockMs >= dueMs && !hasWonElection(self)
  // Where people vote, the first answer takes a while, and until then there is nothing to decide.
  if (self.timings.votingTimeMs > 0 && memory.votes.length < Math.min(2, majority(self) - 1) && !hasTimedOut) return []
  return [
    {
      key: `candidacy ${disk.term}`,
      revision: `${memory.votes.length} ${hasTimedOut}`,
      ...aboutTimer(hasWonElection(self) ? 'vote-retry' : 'election', dueMs, memory.electionTimerStartedAtMs),
      facts: t.candidacy({ count: memory.votes.length, total: self.peers.length + 1 }),
      subject: t.candidacySubject({ term: disk.term }),
      unblocks: true,
      rule: t.majorityRule({ majority: majority(self) }),
      options: [
        actionOption(t.lead, { kind: 'become-leader' }),
        {
          ...actionOption(t.startTerm({ term: disk.term + 1 }), { kind: 'start-election' }),
          ...(hasWonElection(self) && { warning: kit.confirmation({ warning: t.alreadyWon }) }),
        },
        waitOption(t.wait),
      ],
    },
  ]
}

/** The card appears before the timeout expires, so its presence does not mean that an election is due. */
function silenceCards(self: Self, t: CardText): Card[] {
  const { memory, clockMs } = self
  const dueMs = electionDueAtMs(self)
  const sinceMs = silenceNoticedAtMs(self)
  if (memory.role !== 'follower' || clockMs < sinceMs) return []
  return [
    {
      key: `silence ${memory.electionTimerStartedAtMs}`,
      revision: String(clockMs >= dueMs),
      ...aboutTimer('election', dueMs, sinceMs),
      facts: t.silence(readTimer(self, dueMs)),
      subject: t.silenceSubject,
      unblocks: true,
      rule: t.timeoutRule,
      options: [actionOption(t.startElection, { kind: 'start-election' }), waitOption(t.wait)],
    },
  ]
}

export const listSituations = (self: Self, { cards: t }: PlayText, kit: KitText): Card[] => [
  ...openVoteRequests(self).map(message => voteCard(self, message, t)),
  ...(isCandidate(self) ? candidacyCards(self, t, kit) : silenceCards(self, t)),
  ...firstOfEachBatch(self).map(request => requestCard(self, request, t)),
]

/** Returns the peers that have neither granted nor denied their vote. A denial may carry an earlier term. */
function missingVotes(self: Self): MissingAnswers {
  const { votes, electionTimerStartedAtMs } = self.memory
  const replies = self.inbox.filter(({ body, atMs }) => body.kind === 'vote' && atMs >= electionTimerStartedAtMs)
  return awaitMajority(
    self,
    votes,
    replies.map(({ from }) => from),
  )
}

/** Says what the node is waiting for. Whether a leader still has its lease is left for the student to see. */
export function describeIdle(self: Self, { idle: t }: PlayText): IdleStatus {
  const { clockMs, disk, memory } = self
  const { term, votedFor } = disk
  if (isLeader(self)) {
    const count = self.requests.length
    const awaits = count > 0 ? awaitMajority(self, supportersOf(self)) : undefined
    const rival = memory.leader?.term === term && memory.leader.id !== self.id ? memory.leader.id : null
    const facts = rival === null ? t.leader({ term }) : t.rival({ term, node: rival })
    return { facts, note: t.awaitsAcks({ count }), awaits }
  }
  if (isCandidate(self))
    return {
      facts: t.candidate({ term }),
      note: t.awaitsVotes({ count: memory.votes.length }),
      awaits: missingVotes(self),
    }
  if (memory.leader?.term === term) {
    const { id: node, atMs } = memory.leader
    const facts = (replacementOf(self) === undefined ? t.follower : t.replaced)({ node })
    return { facts, note: t.awaitsHeartbeat({ ms: clockMs - atMs }) }
  }
  const hasVotedForPeer = votedFor !== null && votedFor !== self.id
  return { facts: hasVotedForPeer ? t.voted({ node: votedFor, term }) : t.noLeader, note: t.awaitsLeader }
}

/** Returns the buttons of the routine cards. */
export const createButtons = (t: ButtonsText): ActionButtons<ElectionTypes> => ({
  'start-election': {
    label: t.startElection,
    isOffered: self => !isLeader(self),
  },
  'resend-request-vote': {
    label: t.requestAgain,
    isOffered: isCandidate,
  },
  'become-leader': {
    label: t.lead,
    isOffered: isCandidate,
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
    isOffered: self => !isLeader(self),
  },
  'set-random-timeout': {
    label: t.drawTimeout,
    fields: { timeoutMs: { label: t.timeoutField } },
    isNeverOffered: true,
  },
  'grant-vote': {
    label: t.grant,
    isOffered: (self, message) => !message.handled || (isUnanswered(self, message) && !isVoteDelayed(self)),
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
  serve: { label: t.serve },
  redirect: { label: t.redirect },
})
