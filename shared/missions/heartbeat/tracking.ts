// Reconstructs the state of every node's failure detector from the facts (the events that the simulator records), for
// the invariants, the metrics and the worksheet. An observer is a node that receives a peer's heartbeats and may
// suspect that peer. The state is plain JSON, and each fact takes constant time for a cluster of fixed size.

import type { FactOf } from '../../sim/model/facts.ts'
import { INBOX_MAX } from '../../sim/model/limits.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { isNewerHeartbeat } from './state.ts'
import type { HeartbeatId, HeartbeatTypes } from './state.ts'

/** A fact and its time. */
export interface TimedFact {
  atMs: SimMs
  fact: FactNo
}

export type ByObserverAndPeer<T> = { [observer: NodeId]: { [peer: NodeId]: T } }

export interface DetectorStates {
  /** The start of each current suspicion. */
  suspicions: ByObserverAndPeer<TimedFact>
  /** The latest delivery of any heartbeat. */
  lastHeartbeat: ByObserverAndPeer<TimedFact>
  /** The latest delivery of a fresh heartbeat, as `trackDelivery` defines it. */
  lastFreshHeartbeat: ByObserverAndPeer<TimedFact & { id: HeartbeatId }>
  /** The heartbeat interval of each node that has changed it. */
  intervalMs: { [node: NodeId]: SimMs }
  /** The crash of each node that is down. */
  crashes: { [node: NodeId]: TimedFact }
  /** The sender of each message in each inbox. A `trust` action names only the message. */
  senders: { [node: NodeId]: { [inboxNumber: string]: NodeId } }
}

export const createDetectorStates = (): DetectorStates => ({
  suspicions: {},
  lastHeartbeat: {},
  lastFreshHeartbeat: {},
  intervalMs: {},
  crashes: {},
  senders: {},
})

export const isSuspected = ({ suspicions }: DetectorStates, observer: NodeId, peer: NodeId): boolean =>
  suspicions[observer]?.[peer] !== undefined

export interface BeliefChange {
  observer: NodeId
  peer: NodeId
  belief: 'suspected' | 'alive'
}

/** Records an action, and returns the change of belief that it caused, if any. */
export function trackAction(detectors: DetectorStates, fact: FactOf<'acted', HeartbeatTypes>): BeliefChange | null {
  const { action, node: observer } = fact
  const suspicions = (detectors.suspicions[observer] ??= {})
  if (action.kind === 'suspect') {
    if (suspicions[action.peer] !== undefined) return null
    suspicions[action.peer] = { atMs: fact.atMs, fact: fact.n }
    return { observer, peer: action.peer, belief: 'suspected' }
  }
  if (action.kind === 'set-interval') detectors.intervalMs[observer] = action.intervalMs
  if (action.kind !== 'trust') return null
  const peer = detectors.senders[observer]?.[action.message] ?? ''
  if (suspicions[peer] === undefined) return null
  delete suspicions[peer]
  return { observer, peer, belief: 'alive' }
}

/**
 * Records a message, and returns whether it is a fresh heartbeat: one that was sent after all others received
 * from its sender. A duplicate or an overtaken one carries no new information (Chen, Toueg and Aguilera, 2002).
 */
export function trackDelivery(detectors: DetectorStates, fact: FactOf<'delivered', HeartbeatTypes>): boolean {
  const senders = (detectors.senders[fact.node] ??= {})
  senders[fact.inboxNumber] = fact.from
  delete senders[fact.inboxNumber - INBOX_MAX]
  if (fact.body.kind !== 'heartbeat') return false
  const delivery = { atMs: fact.atMs, fact: fact.n }
  const lastFresh = (detectors.lastFreshHeartbeat[fact.node] ??= {})
  const isFresh = isNewerHeartbeat(fact.body, lastFresh[fact.from]?.id)
  if (isFresh) lastFresh[fact.from] = { ...delivery, id: fact.body }
  ;(detectors.lastHeartbeat[fact.node] ??= {})[fact.from] = delivery
  return isFresh
}

/** Records a crash, which erases the node's observations and suspicions. */
export function trackCrash(detectors: DetectorStates, { node, atMs, n }: FactOf<'crashed'>): void {
  detectors.crashes[node] = { atMs, fact: n }
  delete detectors.suspicions[node]
  delete detectors.lastHeartbeat[node]
  delete detectors.lastFreshHeartbeat[node]
  delete detectors.senders[node]
}

/** Records a restart. */
export function trackRestart(detectors: DetectorStates, { node }: FactOf<'restarted'>): void {
  delete detectors.crashes[node]
}
