// The network and the clients that make a wrong belief costly in `heartbeat`. At every node, one live peer after
// another stalls: it falls silent, and is heard again just before the initial timeout. The stalls do not follow a
// timeout that the student has moved, so a shorter one has its price. The clients keep a job at every peer.

import { clockAt } from '../../sim/engine/clock.ts'
import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId, Stage } from '../../sim/model/types.ts'
import { observeNode } from '../kit/stages.ts'
import { requestAnsweredBy } from './jobs.ts'
import { peerState, silenceWhenSuspectedMs, suspects, timeoutMsFor } from './protocol.ts'
import { isNewerHeartbeat } from './state.ts'
import type { HeartbeatTypes, Self } from './state.ts'
import { jobOf } from './workload.ts'

type Arrival = AdversaryContext<HeartbeatTypes>

// The network. Durations are percentages of the initial timeout, which depends on the help level.

/**
 * `near` and `far` are the lengths of a stall, and one begins at each node in each `period`. `outageShare` percent of
 * them are outages, which outlast the timeout, so that a correct detector errs too.
 */
const STALLS = {
  guided: { near: 90, far: 90, period: 55, outageShare: 12 },
  unguided: { near: 90, far: 110, period: 70, outageShare: 30 },
  challenge: { near: 62, far: 115, period: 75, outageShare: 0 },
}
const OUTAGE_PERCENT = 160

const percentOfTimeout = ({ timings }: Self, percent: number): number => (timings.initialTimeoutMs * percent) / 100

/** Returns the peer with the worst link to the node: the one two seats further on. */
const farPeerOf = ({ id, peers }: Self): NodeId =>
  peers[(peers.filter(peer => peer < id).length + 1) % peers.length] ?? id

/** Returns how long a peer usually stalls. It is heard again within a second after that. */
export const usualStallMs = (self: Self, peer: NodeId, stage: Stage = 'guided'): number =>
  percentOfTimeout(self, STALLS[stage][peer === farPeerOf(self) ? 'far' : 'near'])

/** Returns how long the sender's current silence is to last. It depends only on when that silence began. */
function plannedSilenceMs(
  { from, to, nowMs, stage = 'guided', rng }: Arrival,
  receiver: Self,
  silentMs: number,
): number {
  const { peers, timings } = receiver
  const usualMs = usualStallMs(receiver, from, stage)
  const sinceMs = nowMs - silentMs
  // The round opens with one peer already silent.
  if (sinceMs < 0) return sinceMs < -timings.heartbeatIntervalMs ? usualMs : 0
  const period = `${to} ${Math.floor(sinceMs / percentOfTimeout(receiver, STALLS[stage].period))}`
  const candidates = stage === 'challenge' ? peers.flatMap(peer => [peer, farPeerOf(receiver)]) : peers
  if (candidates[rng.between('stalled peer', period, 0, candidates.length - 1)] !== from) return 0
  const isOutage = rng.between('outage', period, 1, 100) <= STALLS[stage].outageShare
  return isOutage ? percentOfTimeout(receiver, OUTAGE_PERCENT) : usualMs
}

/**
 * Returns whether a silence that outlasted both the timeout and a usual stall also loses the cancelled jobs' results,
 * so that restarting them was useful. A node's first false suspicion is exempt, to show that a timeout can err.
 */
function losesCancelledResults(receiver: Self, peer: NodeId, stage: Stage = 'guided'): boolean {
  const earlierErrors = receiver.memory.falseSuspicionCount - (hasBeenHeardAgain(receiver, peer) ? 1 : 0)
  const longMs = Math.max(timeoutMsFor(receiver, peer), percentOfTimeout(receiver, STALLS[stage].near))
  return stage !== 'challenge' && earlierErrors > 0 && silenceWhenSuspectedMs(receiver, peer) >= longMs
}

function hasBeenHeardAgain(receiver: Self, peer: NodeId): boolean {
  const { newest, whenSuspected } = peerState(receiver, peer)
  return newest !== null && isNewerHeartbeat(newest, whenSuspected?.newest)
}

/** An overtaken heartbeat is dropped after this long, before the engine would deliver it. */
const OVERTAKEN_HOLD_MS = 58_000

/** Stalls live peers. It keeps one heartbeat of each stall back, and delivers it once its sender is suspected. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { from, to, body, cluster, nowMs, heldMs, stage } = arrival
  const sender = observeNode(cluster, from)
  const { self: receiver, isUp, clock } = observeNode(cluster, to)
  if (!isUp || body.kind === 'job') return 'deliver'
  if (body.kind === 'result') {
    const isCancelled = requestAnsweredBy(receiver, from, body) === undefined
    if (isCancelled && losesCancelledResults(receiver, from, stage)) return 'drop'
    if (body.attempt > 1) return 'deliver'
  }
  const { lastHeardAtMs, newest } = peerState(receiver, from)
  if (lastHeardAtMs === null) return 'deliver'
  const silentMs = clockAt(clock, nowMs) - lastHeardAtMs
  const plannedMs = plannedSilenceMs(arrival, receiver, silentMs)
  if (body.kind === 'result') {
    // A result waits for the next heartbeat, or until just before the timeout, so that waiting pays to the end.
    if (silentMs < usualStallMs(receiver, from, stage)) return silentMs < heldMs ? 'deliver' : 'hold'
    return heldMs === 0 && silentMs < plannedMs && suspects(receiver, from) ? 'drop' : 'deliver'
  }
  if (!isNewerHeartbeat(body, newest)) {
    if (stage === 'challenge' || heldMs >= OVERTAKEN_HOLD_MS) return 'drop'
    return suspects(receiver, from) && silentMs >= receiver.timings.initialTimeoutMs ? 'deliver' : 'hold'
  }
  // A late heartbeat would hide a short crash altogether.
  if (!sender.isUp) return heldMs > 0 ? 'drop' : 'deliver'
  const canBeOvertaken = body.seq === (newest?.seq ?? 0) + 1 && sender.self.memory.heartbeatSeq >= body.seq + 2
  return silentMs < plannedMs || (heldMs > 0 && canBeOvertaken && stage !== 'challenge') ? 'hold' : 'deliver'
}

// The clients

const REST_MS = [500, 6_000] as const

/** Each node has more clients than peers, and they hardly rest. At L0, students handle every job, and get fewer. */
export const busyClients: StageClients<HeartbeatTypes> = {
  clientCount: (nodes, level) => (level === 'L0' ? 2 : nodes + 2) * nodes,
  script({ client, n, nowMs, previous, nodes, cluster, rng }) {
    const node = nodes[client % nodes.length] ?? 'A'
    const isResting = nowMs === (previous?.endedMs ?? 0) || !observeNode(cluster, node).isUp
    if (isResting) return { decideAtMs: nowMs + rng.between('rest', String(n), ...REST_MS) }
    return { atMs: nowMs, node, operation: jobOf(client, n) }
  },
}
