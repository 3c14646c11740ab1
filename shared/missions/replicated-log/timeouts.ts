// How long a node of `replicated-log` waits between heartbeats, and before it starts an election.

import type { ClockMs } from '../../sim/model/types.ts'
import { isUpToDate, lastEntryId } from './log.ts'
import { JITTER_COUNT } from './state.ts'
import type { Self } from './state.ts'

/** In term 0, nodes time out in seat order: the first after `delay` heartbeat intervals, each next `stagger` later. */
const FIRST_ELECTION_HEARTBEATS = { delay: 0.5, stagger: 2 }
const HEAD_START_TIMEOUT_MS = 100
const JITTER_STEP_PERCENT = 60
/** People have nothing to decide while their leader is silent, so their shortest timeout is this many heartbeats. */
const HUMAN_TIMEOUT_HEARTBEATS = 2

/** Returns the election timeout without its jitter, and without the allowance for people. */
export function timeoutMinMs(self: Self): number {
  const { disk, timings } = self
  if (disk.timingOverride !== undefined) return disk.timingOverride.timeoutMinMs
  return isAtHumanPace(self) ? HUMAN_TIMEOUT_HEARTBEATS * timings.heartbeatIntervalMs : timings.timeoutMinMs
}

export const heartbeatIntervalMs = ({ disk, timings }: Self): number =>
  disk.timingOverride?.heartbeatIntervalMs ?? timings.heartbeatIntervalMs

/** Returns whether the round allows for the time that people take to decide. */
export const isAtHumanPace = ({ timings }: Self): boolean => timings.patienceMs > 0

/** Returns the time that the election timeout allows for people. A timeout that was set by hand gets none. */
function allowanceMs({ disk, memory, timings, inbox }: Self): number {
  if (disk.timingOverride !== undefined || timings.patienceMs === 0) return 0
  if (memory.leader !== null) return timings.patienceMs
  const isAsked = inbox.some(
    ({ body }) => body.kind === 'request-vote' && body.term === disk.term && isUpToDate(body.lastLog, disk.log),
  )
  if (memory.role !== 'candidate') return timings.patienceMs + (isAsked ? timings.votingTimeMs : 0)
  // A rival has probably split the vote, and then nobody has anything to decide until the next election.
  return timings.patienceMs + (isAsked ? Math.floor(timings.votingTimeMs / 2) : timings.votingTimeMs)
}

const seatOf = ({ id, peers }: Self): number => peers.filter(peer => peer < id).length

/**
 * Returns by how many percent the election timeout exceeds its minimum. A split vote costs people a minute, so their
 * timeouts are spread evenly and not at random, in an order that changes with each leader.
 */
function jitterPercentOf(self: Self): number {
  const { disk, memory, peers } = self
  if (!isAtHumanPace(self) || memory.hasFixedJitter) return memory.timeoutJitterPercents[disk.term % JITTER_COUNT] ?? 0
  const shift = self.timings.timeoutOrderShift + peers.length * lastEntryId(disk.log).term
  return JITTER_STEP_PERCENT * ((seatOf(self) + shift) % (peers.length + 1))
}

/** Returns the election timeout of the current term, including its jitter. */
export function electionTimeoutMs(self: Self): number {
  // A PreVote leaves the term at 0, and the first timeout is too short to wait for the replies.
  if (self.disk.term > 0 || self.memory.preVotes !== undefined)
    return Math.round((timeoutMinMs(self) * (100 + jitterPercentOf(self))) / 100) + allowanceMs(self)
  const { hasHeadStart } = self.memory
  if (hasHeadStart) return HEAD_START_TIMEOUT_MS
  const { delay, stagger } = FIRST_ELECTION_HEARTBEATS
  return (
    Math.round(heartbeatIntervalMs(self) * (delay + seatOf(self) * stagger)) +
    (hasHeadStart === false ? timeoutMinMs(self) : 0)
  )
}

export const electionDueAtMs = (self: Self): ClockMs => self.memory.electionTimerStartedAtMs + electionTimeoutMs(self)
