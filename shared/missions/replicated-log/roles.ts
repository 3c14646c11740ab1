// The transitions between Raft's roles (Figure 4 of the paper).

import type { Self } from './state.ts'
import { heartbeatIntervalMs } from './timeouts.ts'

export function becomeFollower({ memory, clockMs }: Self): void {
  if (memory.role !== 'follower') memory.electionTimerStartedAtMs = clockMs
  if (memory.role === 'leader') memory.steppedDownAtMs = clockMs
  memory.role = 'follower'
  memory.votes = {}
  memory.nextIndex = {}
  delete memory.preVotes
}

/** Becomes a follower that knows of no leader. */
export function loseLeader(self: Self): void {
  self.memory.leader = null
  becomeFollower(self)
}

export function becomeCandidate(self: Self): void {
  adoptTerm(self, self.disk.term + 1)
  self.disk.votedFor = self.id
  self.memory.role = 'candidate'
  self.memory.votes = { [self.id]: true }
  self.memory.electionTimerStartedAtMs = self.clockMs
}

export function becomeLeader(self: Self): void {
  const { memory } = self
  memory.role = 'leader'
  memory.leader = self.id
  memory.electionTimerStartedAtMs = self.clockMs
  memory.matchIndex = {}
  memory.nextIndex = Object.fromEntries(self.peers.map(peer => [peer, self.disk.log.length + 1]))
  // Makes the first heartbeat due at once.
  memory.broadcastAtMs = self.clockMs - heartbeatIntervalMs(self)
}

/** Enters a higher term as a follower. The action that sends the node's next message persists the term. */
export function adoptTerm(self: Self, term: number): void {
  self.disk.term = term
  self.disk.votedFor = null
  loseLeader(self)
}
