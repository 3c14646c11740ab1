import type { FactHandlers, Checker, ClusterInfo } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'

/**
 * Who is kept from its work, and by what: it is down, it is paused, or a fault makes it slow, so that its alarms and
 * its clicks come late. That time is the fault's and not its own. Plain JSON; each fact costs constant time for a
 * cluster of fixed size.
 */
export interface Work {
  kept: { [node: NodeId]: string[] }
  /** When each was last free again. What had queued is handled in that very moment. */
  freeAtMs: { [node: NodeId]: SimMs }
}
export const newWork = (): Work => ({ kept: {}, freeAtMs: {} })

export const isKept = ({ kept }: Work, node: NodeId): boolean => (kept[node] ?? []).length > 0

/**
 * Whether a student decided this while heartbeats waited that it could not see: its click stood behind them in the
 * queue.
 */
export const isBelated = (work: Work, { rule, node, atMs }: FactOf<'acted'>): boolean =>
  rule === null && (isKept(work, node) || work.freeAtMs[node] === atMs)

/** Keeps `work` up to date. `stops`: a node is kept from its work from now on; `goesOn`: nothing keeps it any more. */
export function workFolds<T extends { work: Work }>(
  stops: (state: T, node: NodeId, atMs: SimMs) => void,
  goesOn: (state: T, node: NodeId, judge: Checker, cluster: ClusterInfo) => void,
): FactHandlers<T> {
  const keep = (state: T, node: NodeId, why: string, atMs: SimMs): void => {
    if (!isKept(state.work, node)) stops(state, node, atMs)
    ;(state.work.kept[node] ??= []).push(why)
  }
  const free = (state: T, node: NodeId, why: string, judge: Checker, cluster: ClusterInfo): void => {
    const kept = state.work.kept[node] ?? []
    const left = kept.filter(one => one !== why)
    if (left.length === kept.length) return
    state.work.kept[node] = left
    if (left.length > 0) return
    state.work.freeAtMs[node] = judge.nowMs
    goesOn(state, node, judge, cluster)
  }
  return {
    crashed(state, { node, atMs }) {
      keep(state, node, 'down', atMs)
      // A crash ends a pause.
      state.work.kept[node] = (state.work.kept[node] ?? []).filter(one => one !== 'paused')
    },
    restarted: (state, { node }, judge, cluster) => free(state, node, 'down', judge, cluster),
    paused: (state, { node, atMs }) => keep(state, node, 'paused', atMs),
    resumed: (state, { node }, judge, cluster) => free(state, node, 'paused', judge, cluster),
    'fault-started'(state, { type, fault, nodes, atMs }) {
      if (type === 'slow-node') for (const node of nodes) keep(state, node, `slow ${fault}`, atMs)
    },
    'fault-ended'(state, { type, fault }, judge, cluster) {
      if (type === 'slow-node') for (const node of cluster.nodes) free(state, node, `slow ${fault}`, judge, cluster)
    },
  }
}
