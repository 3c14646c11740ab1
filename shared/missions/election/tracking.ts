// State tracking that the invariants and metrics share. They see only facts (the events that the simulator records),
// never a node's state, so they reconstruct three things, each from the one before: who leads, who holds a lease, and
// how long recovery takes after the last fault has ended. All state is plain JSON. There is one update function (a
// fold) per kind of fact, which runs several times faster than a single function that sees facts of every shape.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { ClusterInfo } from '../../sim/model/invariant.ts'
import { INBOX_MAX } from '../../sim/model/limits.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { highestAckedByMajority } from '../kit/raft.ts'
import { RECENT_HEARTBEATS_MAX } from './protocol.ts'
import type { ElectionTypes } from './state.ts'

// Leadership

interface NodeTerms {
  /** The term in which the node leads, or null if it is not a leader. */
  leaderTerm: number | null
  /** The highest term that the node has sent or adopted since it last started. */
  currentTerm: number
  /** The inbox messages with a term above `currentTerm`, by inbox number, oldest first. Usually empty. */
  higherTermMessages: { n: number; term: number }[]
}

/** A node counts as leader from its first heartbeat of a term until it gives up the role or crashes. */
export interface Leadership {
  [node: NodeId]: NodeTerms
}

export type LeaderChange =
  | { kind: 'became-leader'; node: NodeId; term: number }
  | { kind: 'stepped-down'; node: NodeId }

const termsOf = (leadership: Leadership, node: NodeId): NodeTerms =>
  (leadership[node] ??= { leaderTerm: null, currentTerm: 0, higherTermMessages: [] })

function advanceTerm(terms: NodeTerms, term: number): void {
  if (term <= terms.currentTerm) return
  terms.currentTerm = term
  if (terms.higherTermMessages.length > 0)
    terms.higherTermMessages = terms.higherTermMessages.filter(message => message.term > term)
}

function endLeadership(terms: NodeTerms, node: NodeId): LeaderChange | null {
  if (terms.leaderTerm === null) return null
  terms.leaderTerm = null
  return { kind: 'stepped-down', node }
}

/** Each fold returns the change of leadership that the fact shows, or null. */
export const leadershipFolds = {
  sent(leadership: Leadership, { node, body }: FactOf<'sent', ElectionTypes>): LeaderChange | null {
    const terms = termsOf(leadership, node)
    advanceTerm(terms, body.term)
    // A heartbeat that waited for an fsync may be sent after its node has adopted a higher term.
    if (body.kind !== 'heartbeat' || body.term < terms.currentTerm) return null
    if (terms.leaderTerm !== null && terms.leaderTerm >= body.term) return null
    terms.leaderTerm = body.term
    return { kind: 'became-leader', node, term: body.term }
  },
  /** A delivery alone changes no role: the node must act on the message first. */
  delivered(
    leadership: Leadership,
    { node, inboxNumber: n, body: { term } }: FactOf<'delivered', ElectionTypes>,
  ): null {
    const { currentTerm, higherTermMessages } = termsOf(leadership, node)
    // A node can no longer act on a message that has been pushed out of its inbox.
    if (higherTermMessages.length > 0 && higherTermMessages[0]?.n === n - INBOX_MAX) higherTermMessages.shift()
    if (term > currentTerm) higherTermMessages.push({ n, term })
    return null
  },
  acted(leadership: Leadership, { node, action }: FactOf<'acted', ElectionTypes>): LeaderChange | null {
    const terms = leadership[node]
    if (terms === undefined) return null
    if (action.kind === 'step-down' || action.kind === 'start-election') return endLeadership(terms, node)
    if (action.kind !== 'adopt-term' && action.kind !== 'grant-vote') return null
    // A student can also take these actions on an old message. Only a higher term ends the leadership.
    const term = terms.higherTermMessages.find(({ n }) => n === action.message)?.term
    if (term === undefined) return null
    advanceTerm(terms, term)
    return endLeadership(terms, node)
  },
  crashed(leadership: Leadership, { node }: FactOf<'crashed', ElectionTypes>): LeaderChange | null {
    const terms = leadership[node]
    if (terms === undefined) return null
    terms.currentTerm = 0
    terms.higherTermMessages = []
    return endLeadership(terms, node)
  },
}

/** Applies `leadershipFolds` to a fact of any kind. */
export function foldLeadership(leadership: Leadership, fact: Fact<ElectionTypes>): LeaderChange | null {
  switch (fact.kind) {
    case 'sent':
      return leadershipFolds.sent(leadership, fact)
    case 'delivered':
      return leadershipFolds.delivered(leadership, fact)
    case 'acted':
      return leadershipFolds.acted(leadership, fact)
    case 'crashed':
      return leadershipFolds.crashed(leadership, fact)
    default:
      return null
  }
}

// Leases

interface Lease {
  term: number
  /** The sequence number of the latest heartbeat, or -1 before the first. */
  heartbeatSeq: number
  /** Oldest first. */
  recentHeartbeats: { seq: number; atMs: SimMs }[]
  /** For each peer, the time at which the latest heartbeat that it acknowledged was sent. */
  acks: { [peer: NodeId]: SimMs }
  /** -1 until a majority has acknowledged a heartbeat. */
  expiresAtMs: SimMs
}

/** Each leader's lease in simulation time, computed from the heartbeats sent and the acknowledgements delivered. */
export interface Leases {
  leadership: Leadership
  byLeader: { [node: NodeId]: Lease | null }
}

export const createLeases = (): Leases => ({ leadership: {}, byLeader: {} })

/** Returns the latest expiry among the current leaders' leases, which may be in the past, or -1 if there is none. */
export function latestExpiryMs({ byLeader }: Leases): SimMs {
  let latestMs = -1
  for (const node in byLeader) latestMs = Math.max(latestMs, byLeader[node]?.expiresAtMs ?? -1)
  return latestMs
}

/** Returns whether the change ended a lease early. */
function applyLeaderChange({ byLeader }: Leases, change: LeaderChange | null, atMs: SimMs): boolean {
  if (change === null) return false
  const heldLease = (byLeader[change.node]?.expiresAtMs ?? -1) > atMs
  byLeader[change.node] =
    change.kind === 'became-leader'
      ? { term: change.term, heartbeatSeq: -1, recentHeartbeats: [], acks: {}, expiresAtMs: -1 }
      : null
  return change.kind === 'stepped-down' && heldLease
}

/** Each fold returns whether the fact started, renewed or ended a lease. */
const leaseFolds = {
  sent(leases: Leases, fact: FactOf<'sent', ElectionTypes>): boolean {
    applyLeaderChange(leases, leadershipFolds.sent(leases.leadership, fact), fact.atMs)
    const { body } = fact
    if (body.kind !== 'heartbeat') return false
    const lease = leases.byLeader[fact.node] ?? null
    // A heartbeat goes to every peer, but is recorded once.
    if (lease === null || lease.term !== body.term || lease.heartbeatSeq === body.seq) return false
    lease.heartbeatSeq = body.seq
    lease.recentHeartbeats.push({ seq: body.seq, atMs: fact.atMs })
    if (lease.recentHeartbeats.length > RECENT_HEARTBEATS_MAX) lease.recentHeartbeats.shift()
    return false
  },
  delivered(leases: Leases, fact: FactOf<'delivered', ElectionTypes>, cluster: ClusterInfo<ElectionTypes>): boolean {
    leadershipFolds.delivered(leases.leadership, fact)
    const { body } = fact
    if (body.kind !== 'heartbeat-ack') return false
    const lease = leases.byLeader[fact.node] ?? null
    if (lease === null || lease.term !== body.term || body.heartbeatTerm !== undefined) return false
    const sentAtMs = lease.recentHeartbeats.find(({ seq }) => seq === body.seq)?.atMs
    if (sentAtMs === undefined) return false
    lease.acks[fact.from] = Math.max(lease.acks[fact.from] ?? sentAtMs, sentAtMs)
    const startsAtMs = highestAckedByMajority(lease.acks, cluster.majority)
    if (startsAtMs === null) return false
    const expiresAtMs = startsAtMs + cluster.timings.leaseMs
    if (expiresAtMs <= fact.atMs || expiresAtMs <= lease.expiresAtMs) return false
    lease.expiresAtMs = expiresAtMs
    return true
  },
  acted: (leases: Leases, fact: FactOf<'acted', ElectionTypes>): boolean =>
    applyLeaderChange(leases, leadershipFolds.acted(leases.leadership, fact), fact.atMs),
  crashed: (leases: Leases, fact: FactOf<'crashed', ElectionTypes>): boolean =>
    applyLeaderChange(leases, leadershipFolds.crashed(leases.leadership, fact), fact.atMs),
}

/** Updates `leases` with a fact of any kind, and returns whether the fact started, renewed or ended a lease. */
export function foldLeases(leases: Leases, fact: Fact<ElectionTypes>, cluster: ClusterInfo<ElectionTypes>): boolean {
  switch (fact.kind) {
    case 'sent':
      return leaseFolds.sent(leases, fact)
    case 'delivered':
      return leaseFolds.delivered(leases, fact, cluster)
    case 'acted':
      return leaseFolds.acted(leases, fact)
    case 'crashed':
      return leaseFolds.crashed(leases, fact)
    default:
      return false
  }
}

// Recovery

/**
 * The cluster is stable once the last fault has ended and every message sent before then has arrived. It has recovered
 * at the first moment from then on at which a leader holds a lease.
 */
export interface RecoveryState {
  leases: Leases
  activeFaults: string[]
  /** The latest arrival time of any message sent so far. */
  lastArrivalAtMs: SimMs
  /** The fact that scheduled that arrival, or null before the first message. */
  lastArrivalFact: FactNo | null
  /** May be in the future. Null while a fault is active. */
  stableAtMs: SimMs | null
  /** The facts that determine `stableAtMs`, to cite as evidence of a violation. Empty at the start of a round. */
  stabilityWitness: FactNo[]
  recoveredAtMs: SimMs | null
}

export const createRecoveryState = (): RecoveryState => ({
  leases: createLeases(),
  activeFaults: [],
  lastArrivalAtMs: 0,
  lastArrivalFact: null,
  stableAtMs: 0,
  stabilityWitness: [],
  recoveredAtMs: null,
})

/**
 * Brings `recovery` up to `atMs`, and returns whether the cluster is stable but has not recovered yet. A lease that was
 * still valid when the cluster became stable counts as an immediate recovery.
 */
function advanceTo(recovery: RecoveryState, atMs: SimMs): boolean {
  if (recovery.stableAtMs === null || recovery.recoveredAtMs !== null || atMs < recovery.stableAtMs) return false
  if (latestExpiryMs(recovery.leases) <= recovery.stableAtMs) return true
  recovery.recoveredAtMs = recovery.stableAtMs
  return false
}

function recordArrival(recovery: RecoveryState, fact: FactNo, atMs: SimMs): void {
  if (atMs <= recovery.lastArrivalAtMs) return
  recovery.lastArrivalAtMs = atMs
  recovery.lastArrivalFact = fact
}

function recordIfRecovered(recovery: RecoveryState, isRecovering: boolean, leaseChanged: boolean, atMs: SimMs): void {
  if (isRecovering && leaseChanged && latestExpiryMs(recovery.leases) > atMs) recovery.recoveredAtMs = atMs
}

/** These folds have the signatures of an invariant's fact handlers, so that an invariant can use them directly. */
export const recoveryFolds = {
  sent(recovery: RecoveryState, fact: FactOf<'sent', ElectionTypes>): void {
    const isRecovering = advanceTo(recovery, fact.atMs)
    recordIfRecovered(recovery, isRecovering, leaseFolds.sent(recovery.leases, fact), fact.atMs)
    for (const delayMs of fact.arrivals) recordArrival(recovery, fact.n, fact.atMs + delayMs)
  },
  delivered(
    recovery: RecoveryState,
    fact: FactOf<'delivered', ElectionTypes>,
    _checker: unknown,
    cluster: ClusterInfo<ElectionTypes>,
  ): void {
    const isRecovering = advanceTo(recovery, fact.atMs)
    recordIfRecovered(recovery, isRecovering, leaseFolds.delivered(recovery.leases, fact, cluster), fact.atMs)
  },
  acted(recovery: RecoveryState, fact: FactOf<'acted', ElectionTypes>): void {
    const isRecovering = advanceTo(recovery, fact.atMs)
    recordIfRecovered(recovery, isRecovering, leaseFolds.acted(recovery.leases, fact), fact.atMs)
  },
  crashed(recovery: RecoveryState, fact: FactOf<'crashed', ElectionTypes>): void {
    const isRecovering = advanceTo(recovery, fact.atMs)
    recordIfRecovered(recovery, isRecovering, leaseFolds.crashed(recovery.leases, fact), fact.atMs)
  },
  /** A message that was held back must arrive before the cluster is stable. Returns whether `stableAtMs` moved. */
  released(recovery: RecoveryState, fact: FactOf<'released' | 'caught', ElectionTypes>): boolean {
    recordArrival(recovery, fact.n, fact.atMs + fact.inMs)
    const { stableAtMs, recoveredAtMs, lastArrivalAtMs, lastArrivalFact } = recovery
    if (stableAtMs === null || recoveredAtMs !== null || lastArrivalAtMs <= stableAtMs) return false
    recovery.stableAtMs = lastArrivalAtMs
    // The time of the heal no longer matters, so the witness omits it.
    recovery.stabilityWitness =
      lastArrivalFact === null || lastArrivalFact === fact.n ? [fact.n] : [lastArrivalFact, fact.n]
    return true
  },
  'fault-started'(recovery: RecoveryState, fact: FactOf<'fault-started', ElectionTypes>): void {
    recovery.activeFaults.push(fact.fault)
    recovery.stableAtMs = null
    recovery.recoveredAtMs = null
  },
  /** Returns whether this was the last active fault. */
  'fault-ended'(recovery: RecoveryState, fact: FactOf<'fault-ended', ElectionTypes>): boolean {
    recovery.activeFaults = recovery.activeFaults.filter(fault => fault !== fact.fault)
    if (recovery.activeFaults.length > 0) return false
    const { lastArrivalAtMs, lastArrivalFact } = recovery
    recovery.stableAtMs = Math.max(fact.atMs, lastArrivalAtMs)
    recovery.stabilityWitness =
      lastArrivalFact !== null && lastArrivalAtMs > fact.atMs ? [lastArrivalFact, fact.n] : [fact.n]
    recovery.recoveredAtMs = null
    return true
  },
}

/** Applies `recoveryFolds` to a fact of any kind. */
export function foldRecovery(
  recovery: RecoveryState,
  fact: Fact<ElectionTypes>,
  cluster: ClusterInfo<ElectionTypes>,
): void {
  switch (fact.kind) {
    case 'sent':
      recoveryFolds.sent(recovery, fact)
      return
    case 'delivered':
      recoveryFolds.delivered(recovery, fact, null, cluster)
      return
    case 'acted':
      recoveryFolds.acted(recovery, fact)
      return
    case 'crashed':
      recoveryFolds.crashed(recovery, fact)
      return
    case 'released':
    case 'caught':
      recoveryFolds.released(recovery, fact)
      return
    case 'fault-started':
      recoveryFolds['fault-started'](recovery, fact)
      return
    case 'fault-ended':
      recoveryFolds['fault-ended'](recovery, fact)
      return
    default:
      advanceTo(recovery, fact.atMs)
  }
}
