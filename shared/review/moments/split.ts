// Chooses the moment of Compare screens: an instant at which the cluster was split, so that the boards of its two
// sides disagree. A mistake would not do, because it is judged by what one node knew. The choice depends only on the
// round's facts, so every laptop of a cluster makes the same one.

import { rankByCriteria } from '../../analysis/incidents/ranking.ts'
import type { RoundTrace } from '../../analysis/round-trace.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { majorityOf } from '../../sim/model/types.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { findIsolations } from '../debrief/isolation.ts'
import type { Isolation } from '../debrief/isolation.ts'
import type { NodeScreen } from './moments.ts'

/** The last millisecond of a split. A node that could still reach some of the majority is on neither side. */
export interface Split {
  atMs: SimMs
  /** When the split began. */
  fromMs: SimMs
  /** The nodes that were cut off from the whole of `majority`, and perhaps from each other. */
  minority: readonly NodeId[]
  majority: readonly NodeId[]
  /** The last node of the majority to become the leader during the split. */
  leader: NodeId | null
  /** False if the adversary made the split, by stopping each message between the sides. */
  isPartition: boolean
}

function isEveryNodeRunning({ facts, nodes }: RoundTrace, atMs: SimMs): boolean {
  const changes = facts.filter(
    fact => fact.atMs <= atMs && ['crashed', 'restarted', 'paused', 'resumed'].includes(fact.kind),
  )
  return nodes.every(node => {
    const kind = changes.findLast(fact => fact.node === node)?.kind
    return kind !== 'crashed' && kind !== 'paused'
  })
}

/** Returns the split at the end of an isolation. Null unless a majority of its peers was not isolated then. */
function splitAtEnd(isolation: Isolation, isolations: readonly Isolation[], nodes: readonly NodeId[]) {
  const { fromMs, toMs, leader } = isolation
  const atMs = toMs - 1
  const current = isolations.filter(other => other.fromMs <= atMs && atMs < other.toMs)
  // A node that loses its peers one after another has several isolations at once.
  const lostPeersOf = (id: NodeId): NodeId[] => current.flatMap(({ node, peers }) => (node === id ? peers : []))
  const majority = nodes.filter(id => lostPeersOf(isolation.node).includes(id) && lostPeersOf(id).length === 0)
  if (majority.length < majorityOf(nodes.length)) return null
  const minority = nodes.filter(id => majority.every(peer => lostPeersOf(id).includes(peer)))
  return { atMs, fromMs, minority, majority, leader: majority.find(id => id === leader) ?? null }
}

/** Returns the end of each isolation from a majority, at which none of that majority was isolated. */
function listSplits(mission: Mission, trace: RoundTrace, options: { ignoresAdversary: boolean }): Split[] {
  const { nodes } = trace
  const isolations = nodes.flatMap(node => findIsolations(mission, trace, node, options))
  return isolations
    .filter(({ peers }) => peers.length >= majorityOf(nodes.length))
    .flatMap(isolation => splitAtEnd(isolation, isolations, nodes) ?? [])
    .map(split => ({ ...split, isPartition: options.ignoresAdversary }))
}

/**
 * Returns a split at which every node ran. It prefers one that hid an election, then a partition, which the class has
 * discussed, then one that puts every node on a side, and then the longest. Null if the finished round has none.
 * A split that the adversary made counts only if it hid an election, because other links lose messages in it too.
 */
export function findSplit(mission: Mission, trace: RoundTrace): Split | null {
  const rankOf = (split: Split): number =>
    rankByCriteria([
      split.leader !== null,
      split.isPartition,
      split.minority.length + split.majority.length === trace.nodes.length,
    ])
  const splits = [true, false]
    .flatMap(ignoresAdversary => listSplits(mission, trace, { ignoresAdversary }))
    .toSorted((a, b) => rankOf(b) - rankOf(a) || b.atMs - b.fromMs - (a.atMs - a.fromMs))
  const isClear = ({ isPartition, leader }: Split): boolean => isPartition || leader !== null
  return splits.filter(isClear).find(({ atMs }) => isEveryNodeRunning(trace, atMs)) ?? null
}

/** Returns for how long a node had heard nothing from each peer at an instant. Null if it had never heard from it. */
export function silencesAt({ facts, nodes }: RoundTrace, node: NodeId, atMs: SimMs) {
  const deliveries = facts
    .filter(fact => fact.kind === 'delivered')
    .filter(fact => fact.node === node && fact.atMs <= atMs)
  return nodes
    .filter(peer => peer !== node)
    .map(peer => {
      const last = deliveries.findLast(({ from }) => from === peer)
      return { peer, silenceMs: last === undefined ? null : atMs - last.atMs }
    })
}

/** Returns the side of a split on which a node was, or null if it was on neither. */
export const sideOf = ({ minority, majority }: Split, node: NodeId): 'minority' | 'majority' | null =>
  minority.includes(node) ? 'minority' : majority.includes(node) ? 'majority' : null

/** Returns the nodes whose boards a node's student compares with their own: the other side, or else both sides. */
export function nodesAcross(split: Split, node: NodeId): readonly NodeId[] {
  const side = sideOf(split, node)
  return [...(side === 'minority' ? [] : split.minority), ...(side === 'majority' ? [] : split.majority)]
}

/**
 * Returns when the request on a screen's card arrived, if that was before the split. Its board can then have replies
 * from both sides. Returns null for any other screen.
 */
export function arrivalBeforeSplit({ fromMs }: Split, { atMs, self, situation }: NodeScreen): SimMs | null {
  if (situation?.event.on !== 'request') return null
  const arrivalMs = Math.max(0, atMs - (self.clockMs - situation.event.request.atMs))
  return arrivalMs < fromMs ? arrivalMs : null
}
