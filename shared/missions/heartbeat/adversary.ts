// The network and the clients that make a wrong belief costly in `heartbeat`. At every node, one live peer after
// another falls silent. A stall ends just before the initial timeout, so suspecting early runs the peer's jobs twice.
// An outage goes on until the node has suspected the peer, so trusting it for longer leaves those jobs stuck. The
// clients keep a job at every peer.
//
// If a suspicion needs a second opinion, the nodes need something to agree on. One node after another then falls silent
// for all its peers, and the outage goes on until the suspicion is confirmed.

import { clockAt } from '../../sim/engine/clock.ts'
import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { Level, NodeId, Stage } from '../../sim/model/types.ts'
import { observeNode, runningNodes } from '../kit/stages.ts'
import { requestAnsweredBy, runningAt } from './jobs.ts'
import {
  isSuspicionDue,
  isUnheardSinceSuspicion,
  longestWaitMs,
  peerState,
  refutationsFrom,
  silenceLimitMs,
  silenceMs,
  silenceWhenConfirmedMs,
  silenceWhenSuspectedMs,
  silentSinceMs,
  suspects,
  timeoutMsFor,
} from './protocol.ts'
import { isUnconfirmed, needsSecondOpinion } from './quorum.ts'
import { DEADLINE_MS, isNewerHeartbeat } from './state.ts'
import type { HeartbeatId, HeartbeatTypes, JobMessage, Self } from './state.ts'
import { jobOf } from './workload.ts'

type Arrival = AdversaryContext<HeartbeatTypes>

// The network

/** The kinds of link to the peers that follow a node in seat order. Any further links are usual ones. */
const LINKS = ['near', 'far', 'usual', 'slow'] as const
/** The length of a stall on each kind of link, as a percentage of the initial timeout of the help level. */
const STALL_PERCENT = {
  guided: { near: 90, usual: 90, slow: 90, far: 90 },
  unguided: { near: 50, usual: 90, slow: 110, far: 130 },
  challenge: { near: 62, usual: 62, slow: 62, far: 115 },
}
/** A stall may overrun by this much, because the network reconsiders a message only once a second. */
const STALL_OVERRUN_MS = 1_500
/** In a cooperative round, a stall ends up to this much sooner than usual, so that no two look alike. */
const STALL_JITTER_MS = 2_500
/** In the challenge, one stall begins at each node in each period of this length. */
const CHALLENGE_PERIOD_MS = 15_000
/** A silence becomes an outage if it begins this long after the node's latest suspicion. */
const OUTAGE_GAP_MS = { guided: [0, 40_000], unguided: [40_000, 50_000] } as const
/** In a cooperative round, the first node falls silent at this time, and then another in each period. */
const FIRST_TURN_MS = 6_000
const TURN_MS = 36_000
/** An outage outlasts the suspicion by this long, which leaves time to decide on an old heartbeat. */
const SUSPECTED_MS = 9_000
/** An overtaken heartbeat is dropped after this long, before the engine would deliver it. */
const OVERTAKEN_HOLD_MS = 58_000

/** Returns the peer `count` seats further on. */
const peerAfter = ({ id, peers }: Self, count: number): NodeId =>
  peers[(peers.filter(peer => peer < id).length + count - 1) % peers.length] ?? id

const nearPeerOf = (self: Self): NodeId => peerAfter(self, 1)
const farPeerOf = (self: Self): NodeId => peerAfter(self, 2)

/** Returns how long a peer usually stalls. It is heard again within a second after that. */
export function usualStallMs(self: Self, peer: NodeId, stage: Stage = 'guided'): number {
  const link = LINKS.find((_, index) => peer === peerAfter(self, index + 1)) ?? 'usual'
  return (self.timings.initialTimeoutMs * STALL_PERCENT[stage][link]) / 100
}

/** Returns whether a student has time to answer the card about a stall of this peer before the stall ends. */
export const hasLongStalls = (self: Self, peer: NodeId, stage: Stage): boolean =>
  usualStallMs(self, peer, stage) >= self.timings.normalGapMs + self.timings.heartbeatIntervalMs

/** Returns whether the sender's silence is still shorter than the stall that was drawn for it. */
function isWithinStall({ from, to, stage, rng }: Arrival, receiver: Self): boolean {
  const jitterMsMax = needsSecondOpinion(receiver) ? STALL_JITTER_MS : 0
  const jitterMs = rng.between('stall', `${from} ${to} ${silentSinceMs(receiver, from)}`, 0, jitterMsMax)
  return silenceMs(receiver, from) < usualStallMs(receiver, from, stage) - jitterMs
}

/** Returns whether a silence has outlasted every stall. That after a crash or a pause goes on as an outage too. */
const isOutage = (self: Self, peer: NodeId, stage: Stage | undefined): boolean =>
  silenceMs(self, peer) > usualStallMs(self, peer, stage) + STALL_OVERRUN_MS &&
  // No node can end an outage alone if it needs a second opinion, so the outage ends once its clients have given up.
  !(needsSecondOpinion(self) && silenceMs(self, peer) >= DEADLINE_MS)

/** Returns whether the receiver lacks a second opinion on the sender, which another node has reason to give. */
const awaitsSecondOpinion = (arrival: Arrival, receiver: Self): boolean =>
  isUnconfirmed(receiver, arrival.from) &&
  isOutage(receiver, arrival.from, arrival.stage) &&
  runningNodes(arrival).some(
    other => other.id !== arrival.to && other.id !== arrival.from && isOutage(other, arrival.from, arrival.stage),
  )

/**
 * Returns whether the sender's silence includes the start of a turn that silences it. In its turn, a node falls silent
 * for all its peers. It also stops hearing its near peer, which gives it a suspicion that nobody shares.
 */
function isSilencedByTurn({ from, to, nowMs, cluster: { nodes }, rng }: Arrival, receiver: Self): boolean {
  const turn = Math.floor((nowMs - FIRST_TURN_MS) / TURN_MS)
  const silentMs = silenceMs(receiver, from)
  // A turn only begins a silence. `isOutage` decides when it ends.
  if (turn < 0 || silentMs < (nowMs - FIRST_TURN_MS) % TURN_MS || silentMs >= TURN_MS) return false
  const silent = nodes[(rng.between('first turn', '', 0, nodes.length - 1) + turn) % nodes.length]?.self.id
  return silent === from || (silent === to && from === nearPeerOf(receiver))
}

/** Returns whether the sender is stalled in the challenge, where the far peer gets most of the stalls. */
function isStalledInChallenge({ from, to, nowMs, stage, rng }: Arrival, receiver: Self): boolean {
  const silentMs = silenceMs(receiver, from)
  if (peerState(receiver, from).lastHeardAtMs === null || silentMs >= usualStallMs(receiver, from, stage)) return false
  const period = `${to} ${Math.floor((nowMs - silentMs) / CHALLENGE_PERIOD_MS)}`
  const candidates = receiver.peers.flatMap(peer => [peer, farPeerOf(receiver)])
  return candidates[rng.between('stalled peer', period, 0, candidates.length - 1)] === from
}

/** Returns the peer with the longest silence, apart from suspects that seem to be gone for good. */
const quietestPeerOf = (self: Self): NodeId | undefined =>
  self.peers
    .filter(peer => !suspects(self, peer) || silenceMs(self, peer) < longestWaitMs(self))
    .toSorted((a, b) => silenceMs(self, b) - silenceMs(self, a))[0]

/**
 * Returns whether a suspect stays silent. An outage outlasts every allowed timeout. Suspects return one
 * at a time and after any other decision, or a student could not trust them all in time.
 */
function staysAway(arrival: Arrival, receiver: Self): boolean {
  const { from, stage } = arrival
  const silentMs = silenceMs(receiver, from)
  const stallMs = usualStallMs(receiver, from, stage)
  const suspectedAfterMs = silenceWhenSuspectedMs(receiver, from)
  if (suspectedAfterMs < Math.max(stallMs, silenceLimitMs(receiver, from))) return isWithinStall(arrival, receiver)
  return (
    silentMs <= Math.max(longestWaitMs(receiver), suspectedAfterMs + SUSPECTED_MS) ||
    awaitsSecondOpinion(arrival, receiver) ||
    receiver.peers.some(peer => isSuspicionDue(receiver, peer) || refutationsFrom(receiver, peer).length > 0)
  )
}

/**
 * Returns the peer that must fall silent next in the unguided stage, if any. Every node first meets a short silence
 * that calls for a suspicion, and a long one that does not.
 */
function nextContrastingPeer(self: Self): NodeId | undefined {
  if (peerState(self, nearPeerOf(self)).suspectedAtMs === null) return nearPeerOf(self)
  const { silenceEndedAtMs, suspectedAtMs } = peerState(self, farPeerOf(self))
  return silenceEndedAtMs === null && suspectedAtMs === null ? farPeerOf(self) : undefined
}

/** Returns whether the network holds back the sender's new heartbeats. It begins one silence at a time at each node. */
function isSilenced(arrival: Arrival, receiver: Self): boolean {
  const { from, to, cluster, stage = 'guided', rng } = arrival
  if (stage === 'challenge') return isStalledInChallenge(arrival, receiver)
  if (isUnheardSinceSuspicion(receiver, from)) return !suspects(receiver, from) || staysAway(arrival, receiver)
  if (isOutage(receiver, from, stage)) return true
  if (suspects(receiver, from)) return false
  const isStalled = isWithinStall(arrival, receiver)
  // A crash already calls for a suspicion.
  const mayBeginOutage = cluster.nodes.every(({ isUp }) => isUp)
  const sinceMs = silentSinceMs(receiver, from)
  const quietest = quietestPeerOf(receiver) ?? from
  if (needsSecondOpinion(receiver)) {
    const isStalling = from === quietest && isStalled && hasLongStalls(receiver, from, stage)
    return isStalling || (mayBeginOutage && isSilencedByTurn(arrival, receiver))
  }
  const next = stage === 'unguided' ? nextContrastingPeer(receiver) : undefined
  if (next !== undefined) {
    const { memory, timings } = receiver
    // The stage opens in a stall. The other peers are heard first, so that the network has old heartbeats of theirs.
    const intervalsSinceStart = (sinceMs - memory.startedAtMs) / timings.heartbeatIntervalMs
    if (!memory.hasRestarted && intervalsSinceStart <= 1) return intervalsSinceStart < -1 && isStalled
    const isFree = from === quietest || silenceMs(receiver, quietest) < timings.normalGapMs
    return from === next && isFree && (from === nearPeerOf(receiver) || isStalled)
  }
  if (from !== quietest) return false
  // The longest timeout would leave a student too little time to save the jobs in an outage.
  if (stage === 'unguided' && from === farPeerOf(receiver)) return isStalled
  const [gapMsMin, gapMsMax] = OUTAGE_GAP_MS[stage]
  const suspectedAtMs = Math.max(
    ...receiver.peers.map(
      peer => peerState(receiver, peer).suspectedAtMs ?? receiver.memory.startedAtMs - gapMsMax / 2,
    ),
  )
  const isOutageDue = sinceMs - suspectedAtMs >= rng.between('outage', `${to} ${suspectedAtMs}`, gapMsMin, gapMsMax)
  return (mayBeginOutage && isOutageDue) || (isStalled && hasLongStalls(receiver, from, stage))
}

/** Keeps one heartbeat of each silence back, and delivers it once its sender is suspected. */
function routeHeartbeat(arrival: Arrival, receiver: Self, heartbeat: HeartbeatId): AdversaryVerdict {
  const { from, cluster, heldMs, stage } = arrival
  const { newest } = peerState(receiver, from)
  if (!isNewerHeartbeat(heartbeat, newest)) {
    if (stage === 'challenge' || heldMs >= OVERTAKEN_HOLD_MS) return 'drop'
    const isGone = suspects(receiver, from) && silenceMs(receiver, from) >= receiver.timings.initialTimeoutMs
    return isGone ? 'deliver' : 'hold'
  }
  const sender = observeNode(cluster, from)
  // A late heartbeat would hide a short crash altogether.
  if (!sender.isUp) return heldMs > 0 ? 'drop' : 'deliver'
  const { seq } = heartbeat
  const canBeOvertaken = seq === (newest?.seq ?? 0) + 1 && sender.self.memory.heartbeatSeq >= seq + 2
  return (heldMs > 0 && canBeOvertaken && stage !== 'challenge') || isSilenced(arrival, receiver) ? 'hold' : 'deliver'
}

/**
 * Returns whether a cancelled job's result is lost, so that restarting the job was useful. It is in an outage, apart
 * from one result in a node's first false suspicion, which shows that a timeout can err.
 */
function losesCancelledResult({ from, stage }: Arrival, receiver: Self, { job }: JobMessage): boolean {
  const outageMs = Math.max(timeoutMsFor(receiver, from), usualStallMs(receiver, from, stage))
  if (stage === 'challenge' || silenceWhenConfirmedMs(receiver, from) < outageMs) return false
  const { falseSuspicionCount, assignments } = receiver.memory
  return falseSuspicionCount > 0 || job !== assignments.find(({ attempt }) => attempt > 1)?.job
}

/** Lets a result wait for its sender's next heartbeat, so that a silent peer's jobs are at stake to the end. */
function routeResult(arrival: Arrival, receiver: Self, result: JobMessage): AdversaryVerdict {
  const { from, heldMs } = arrival
  if (requestAnsweredBy(receiver, from, result) === undefined)
    return losesCancelledResult(arrival, receiver, result) ? 'drop' : 'deliver'
  return result.attempt > 1 || silenceMs(receiver, from) < heldMs ? 'deliver' : 'hold'
}

/** Silences live peers, by holding back their heartbeats and results. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { to, body, cluster, nowMs } = arrival
  const { self, isUp, clock } = observeNode(cluster, to)
  if (!isUp || body.kind === 'job') return 'deliver'
  const receiver = { ...self, clockMs: clockAt(clock, nowMs) }
  return body.kind === 'result' ? routeResult(arrival, receiver, body) : routeHeartbeat(arrival, receiver, body)
}

// The clients

const REST_MS = [500, 4_000] as const
const POLL_MS = 2_000

const regularCount = (nodes: number, level: Level): number => (level === 'L0' ? 2 : 2 * nodes - 1) * nodes

/** Returns whether the node has trusted a peer because of an old heartbeat, and has too few jobs at stake there. */
const needsJobForStaleTrust = (self: Self): boolean =>
  self.peers.some(
    peer => !suspects(self, peer) && isUnheardSinceSuspicion(self, peer) && runningAt(self, peer).length < 2,
  )

/**
 * Each node has about two clients for each peer, who hardly rest. At L0, students handle every job, and get fewer.
 * A few more clients come when a node trusts a peer that is still silent, so that the round robin soon reaches it.
 */
export const busyClients: StageClients<HeartbeatTypes> = {
  clientCount: (nodes, level) => regularCount(nodes, level) + nodes,
  script({ client, n, nowMs, previous, nodes, cluster, level, rng }) {
    if (client >= regularCount(nodes.length, level)) {
      const target = cluster.nodes.find(({ self, isUp }) => isUp && needsJobForStaleTrust(self))?.self.id
      return target === undefined || nowMs === previous?.endedMs
        ? { decideAtMs: nowMs + POLL_MS }
        : { atMs: nowMs, node: target, operation: jobOf(client, n) }
    }
    const node = nodes[client % nodes.length] ?? 'A'
    const isResting = nowMs === (previous?.endedMs ?? 0) || !observeNode(cluster, node).isUp
    if (isResting) return { decideAtMs: nowMs + rng.between('rest', String(n), ...REST_MS) }
    return { atMs: nowMs, node, operation: jobOf(client, n) }
  },
}
