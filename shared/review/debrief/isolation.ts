// Finds when a node was cut off, and what the other side did meanwhile, which its student could not see. A partition
// states which links it blocks. A split that the adversary made shows only in what became of the messages.

import { texts as t } from '#text/incident'
import type { RoundTrace, TracedMessage } from '../../analysis/round-trace.ts'
import { isServed } from '../../analysis/served.ts'
import { watchLeaders } from '../../chaos/leaders.ts'
import { blocksLink, linkEffectOf } from '../../faults/effects.ts'
import type { Interval } from '../../analysis/incidents/involvement.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'

/** A shorter silence is not worth a sentence. */
const ISOLATION_MS_MIN = 10_000
/** Fewer messages that the adversary stopped in a row do not show a split. */
const STOPPED_MESSAGES_MIN = 2

/** A time in which a node was cut off from at least half of the cluster, or from a node that became the leader. */
export interface Isolation extends Interval {
  node: NodeId
  peers: readonly NodeId[]
  /** The last of those peers to become the leader meanwhile. */
  leader: NodeId | null
  /** The requests that they served meanwhile. */
  servedCount: number
}

/** Returns when a fault blocked the link from a peer without a break, which a flapping one does not. */
const findBlockages = ({ faults, nodes: ids }: RoundTrace, node: NodeId, peer: NodeId): Interval[] =>
  faults
    .filter(({ start }) => [0, 1].every(phase => blocksLink(linkEffectOf(start, peer, node, { ids, phase }))))
    .map(({ start, endMs }) => ({ fromMs: start.atMs, toMs: endMs }))

const isStopped = ({ disturbances }: TracedMessage): boolean =>
  disturbances.some(({ kind, fault }) => kind !== 'duplicated' && fault?.start.type === 'adversary')

/** Returns when the adversary stopped messages between two nodes, and none arrived in either direction. */
function findSilences({ messages }: RoundTrace, node: NodeId, peer: NodeId): Interval[] {
  const between = messages.filter(({ sent }) => [node, peer].every(id => id === sent.node || id === sent.to))
  const stopped = between.filter(isStopped)
  const arrivalsMs = between
    .flatMap(({ endings }) => endings.flatMap(({ kind, atMs }) => (kind === 'delivered' ? atMs : [])))
    .toSorted((a, b) => a - b)
  return [0, ...arrivalsMs].flatMap((previousMs, index) => {
    const nextMs = arrivalsMs[index] ?? Infinity
    const run = stopped.filter(({ sent }) => sent.atMs >= previousMs && sent.atMs < nextMs)
    if (run.length < STOPPED_MESSAGES_MIN) return []
    const lastMs = Math.max(...run.map(({ endings }) => endings[0]?.atMs ?? Infinity))
    return { fromMs: Math.min(...run.map(({ sent }) => sent.atMs)), toMs: Math.min(nextMs, lastMs) }
  })
}

function mergeOverlapping(intervals: readonly Interval[]): Interval[] {
  const merged: Interval[] = []
  for (const { fromMs, toMs } of intervals.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = merged.at(-1)
    if (last === undefined || last.toMs < fromMs) merged.push({ fromMs, toMs })
    else last.toMs = Math.max(last.toMs, toMs)
  }
  return merged
}

function listElections(mission: Mission, { facts }: RoundTrace): { node: NodeId; atMs: SimMs }[] {
  const leaders = watchLeaders(mission)
  return facts.flatMap(fact => {
    const before = [...leaders.current()]
    leaders.onFact(fact)
    return leaders.current().flatMap(node => (before.includes(node) ? [] : { node, atMs: fact.atMs }))
  })
}

/** Returns the times in which a node was cut off in a finished round. They may overlap. */
export function findIsolations(
  mission: Mission,
  trace: RoundTrace,
  node: NodeId,
  { ignoresAdversary = false } = {},
): Isolation[] {
  const endMs = trace.facts.at(-1)?.atMs ?? 0
  const outages = trace.nodes
    .filter(peer => peer !== node)
    .flatMap(peer =>
      mergeOverlapping([
        ...findBlockages(trace, node, peer),
        ...(ignoresAdversary ? [] : findSilences(trace, node, peer)),
      ]).map(({ fromMs, toMs }) => ({ peer, fromMs, toMs: Math.min(toMs, endMs) })),
    )
  const elections = listElections(mission, trace)
  const served = [...trace.requests.values()].flatMap(({ end }) =>
    end?.kind === 'replied' && isServed(mission, end) ? end : [],
  )
  return [...new Set(outages.map(({ fromMs }) => fromMs))].flatMap(fromMs => {
    const lasting = outages.filter(outage => outage.fromMs <= fromMs && outage.toMs >= fromMs + ISOLATION_MS_MIN)
    const peers = lasting.map(({ peer }) => peer)
    const toMs = Math.min(...lasting.map(outage => outage.toMs))
    const isUnseen = (event: { node: NodeId; atMs: SimMs }): boolean =>
      peers.includes(event.node) && event.atMs >= fromMs && event.atMs <= toMs
    const leader = elections.findLast(isUnseen)?.node ?? null
    if (leader === null && 2 * peers.length < trace.nodes.length) return []
    return { node, peers, fromMs, toMs, leader, servedCount: served.filter(isUnseen).length }
  })
}

/** Returns the isolations that were going on at a time, or all of them if there is no time. */
export const isolationsAt = (isolations: readonly Isolation[], atMs: SimMs | undefined): readonly Isolation[] =>
  atMs === undefined ? isolations : isolations.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)

/** Describes one isolation, if there is any: first one that hid an election, then the widest and the longest. */
export function describeIsolation(mission: Mission, isolations: readonly Isolation[]): string | null {
  const rankOf = ({ leader }: Isolation): number => Number(leader !== null)
  const [isolation] = isolations.toSorted(
    (a, b) => rankOf(b) - rankOf(a) || b.peers.length - a.peers.length || b.toMs - b.fromMs - (a.toMs - a.fromMs),
  )
  if (isolation === undefined) return null
  const { leader, servedCount: count } = isolation
  const period = t.isolation.period(isolation)
  if (leader !== null) return `${period} ${t.isolation.elected({ leader, count })}`
  const hasClients = mission.play.resultLabels === undefined
  return hasClients && count > 0 ? `${period} ${t.isolation.served({ count })}` : period
}
