// The decision cards of `election`: a client's request, a RequestVote, the node's own candidacy, and a silent leader.

import type { InboxMessage, PendingRequest } from '../../../sim/model/types.ts'
import type { DecisionOption, Situation } from '../../../sim/model/view/play.ts'
import { waitOption } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import {
  electionDueAtMs,
  hasWonElection,
  holdsLease,
  isCandidate,
  isLeader,
  isUnanswered,
  isVoteDelayed,
  knowsLeader,
} from '../protocol.ts'
import type { ElectionTypes, Message, Self } from '../state.ts'
import type { PlayText } from './en.ts'

type Card = Situation<ElectionTypes>
type Option = DecisionOption<ElectionTypes>
type CardText = PlayText['cards']

/** After this many heartbeat intervals of silence, a follower is asked whether to start an election. */
const SILENT_INTERVALS = 2

const option = (label: string, choice: Extract<Option['choice'], { kind: string }>): Option => ({
  id: choice.kind,
  label,
  choice,
})

function requestCard(self: Self, request: PendingRequest<ElectionTypes['operation']>, t: CardText): Card {
  const { role, leader } = self.memory
  const peers = self.peers.map((to): Option => ({
    id: to,
    label: t.redirectTo(to),
    choice: { kind: 'redirect', request: request.n, to },
  }))
  return {
    key: `request ${request.n}`,
    revision: `${role} ${holdsLease(self)} ${knowsLeader(self) ? leader?.id : ''}`,
    event: { on: 'request', request },
    sinceMs: request.atMs,
    deadlineMs: request.deadlineAtMs,
    facts: t.request,
    rule: isLeader(self) ? t.leaseRule : t.redirectRule,
    options: [
      option(t.serve, { kind: 'serve', request: request.n }),
      { id: 'redirect', label: t.redirect, choice: { options: peers } },
      ...(isLeader(self) ? [option(t.stepDown, { kind: 'step-down' })] : []),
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
  event: { on: 'message', message },
  sinceMs: message.atMs,
  deadlineMs: null,
  facts: t.voteRequested(message.from, message.body.term),
  rule: t.voteRule(self.timings.voteDelayMs),
  options: [
    option(t.grant, { kind: 'grant-vote', message: message.n }),
    // A message that has been handled cannot be denied any more, but the node can still withhold its vote.
    message.handled ? waitOption(t.wait) : option(t.deny, { kind: 'deny-vote', message: message.n }),
  ],
})

function candidacyCard(self: Self, t: CardText): Card {
  const { disk, memory, clockMs } = self
  const dueMs = electionDueAtMs(self)
  const hasTimedOut = clockMs >= dueMs && !hasWonElection(self)
  return {
    key: `candidacy ${disk.term}`,
    revision: `${memory.votes.length} ${hasTimedOut}`,
    event: { on: 'timer', name: hasWonElection(self) ? 'vote-retry' : 'election', dueMs },
    sinceMs: memory.electionTimerStartedAtMs,
    deadlineMs: null,
    facts: t.candidacy(memory.votes.length, self.peers.length + 1),
    rule: t.majorityRule(majority(self)),
    options: [
      option(t.lead, { kind: 'become-leader' }),
      option(t.startTerm(disk.term + 1), { kind: 'start-election' }),
      waitOption(t.wait),
    ],
  }
}

/**
 * The card appears before the timeout expires, so its presence does not mean that an election is due. A node that has
 * restarted knows no leader, and is asked at once.
 */
function silenceCards(self: Self, t: CardText): Card[] {
  const { memory, clockMs, timings } = self
  const dueMs = electionDueAtMs(self)
  const hasJustRestarted = memory.restartedAtMs === memory.electionTimerStartedAtMs && memory.leader === null
  const silentMs = hasJustRestarted ? 0 : SILENT_INTERVALS * timings.heartbeatIntervalMs
  const sinceMs = Math.min(dueMs, memory.electionTimerStartedAtMs + silentMs)
  if (memory.role !== 'follower' || clockMs < sinceMs) return []
  return [
    {
      key: `silence ${memory.electionTimerStartedAtMs}`,
      revision: String(clockMs >= dueMs),
      event: { on: 'timer', name: 'election', dueMs },
      sinceMs,
      deadlineMs: null,
      facts: t.silence(clockMs - memory.electionTimerStartedAtMs, dueMs - memory.electionTimerStartedAtMs),
      rule: t.timeoutRule,
      options: [option(t.startElection, { kind: 'start-election' }), waitOption(t.wait)],
    },
  ]
}

export const listSituations = (self: Self, { cards: t }: PlayText): Card[] => [
  ...openVoteRequests(self).map(message => voteCard(self, message, t)),
  ...(isCandidate(self) ? [candidacyCard(self, t)] : silenceCards(self, t)),
  ...self.requests.map(request => requestCard(self, request, t)),
]
