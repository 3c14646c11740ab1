import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { PartitionSpan } from '../cluster/observed-faults.ts'

/** A period in which a node was crashed or paused, bounded by facts. `to` is null if it lasts until the round ends. */
export interface Downtime {
  node: NodeId
  kind: 'crashed' | 'paused'
  from: FactNo
  to: FactNo | null
}

export function findDowntimes(facts: readonly Fact[]): Downtime[] {
  const downtimes: Downtime[] = []
  const open = new Map<NodeId, Downtime>()
  const close = (node: NodeId, to: FactNo): void => {
    const downtime = open.get(node)
    if (downtime !== undefined) downtime.to = to
    open.delete(node)
  }
  for (const fact of facts) {
    if (fact.kind === 'crashed' || fact.kind === 'paused') {
      close(fact.node, fact.n)
      const downtime: Downtime = { node: fact.node, kind: fact.kind, from: fact.n, to: null }
      open.set(fact.node, downtime)
      downtimes.push(downtime)
    } else if (fact.kind === 'restarted' || fact.kind === 'resumed') close(fact.node, fact.n)
  }
  return downtimes
}

/** A partition drawn below the lane with index `lane`. */
export interface LanePartition {
  key: string
  lane: number
  fromMs: SimMs
  toMs: SimMs
  oneWay: boolean
}

/**
 * Places each partition on every border between two adjacent lanes that it separates. If there is none, places it below
 * its topmost node.
 */
export function placePartitions(
  spans: readonly PartitionSpan[],
  nodes: readonly NodeId[],
  endMs: SimMs,
): LanePartition[] {
  return spans.flatMap(span => {
    const byLane = new Map<number, LanePartition>()
    for (const {
      sides: [left, right],
      oneWay,
    } of span.parts) {
      const separates = (a: NodeId, b: NodeId): boolean =>
        (left.includes(a) && right.includes(b)) || (right.includes(a) && left.includes(b))
      const borders = nodes.flatMap((node, lane) =>
        lane + 1 < nodes.length && separates(node, nodes[lane + 1] as NodeId) ? [lane] : [],
      )
      const upper = Math.min(...[left, right].map(side => Math.min(...side.map(node => nodes.indexOf(node)))))
      for (const lane of borders.length > 0 ? borders : [upper]) {
        const existing = byLane.get(lane)
        byLane.set(lane, {
          key: `${span.key} ${lane}`,
          lane,
          fromMs: span.fromMs,
          toMs: span.toMs ?? endMs,
          oneWay: oneWay && (existing?.oneWay ?? true),
        })
      }
    }
    return [...byLane.values()]
  })
}
