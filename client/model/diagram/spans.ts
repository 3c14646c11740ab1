import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { CutSpan } from '../cluster/observed-faults.ts'

/** A period in which a node was crashed or paused, bounded by facts. `to` is null if it lasts until the round ends. */
export interface Down {
  node: NodeId
  kind: 'crashed' | 'paused'
  from: FactNo
  to: FactNo | null
}

export function downOf(facts: readonly Fact[]): Down[] {
  const down: Down[] = []
  const open = new Map<NodeId, Down>()
  const close = (node: NodeId, to: FactNo): void => {
    const one = open.get(node)
    if (one !== undefined) one.to = to
    open.delete(node)
  }
  for (const fact of facts) {
    if (fact.kind === 'crashed' || fact.kind === 'paused') {
      close(fact.node, fact.n)
      const one: Down = { node: fact.node, kind: fact.kind, from: fact.n, to: null }
      open.set(fact.node, one)
      down.push(one)
    } else if (fact.kind === 'restarted' || fact.kind === 'resumed') close(fact.node, fact.n)
  }
  return down
}

/** A partition drawn below the lane with index `lane`. */
export interface LaneTear {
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
export function tearsOf(spans: readonly CutSpan[], nodes: readonly NodeId[], endMs: SimMs): LaneTear[] {
  return spans.flatMap(span => {
    const made = new Map<number, LaneTear>()
    for (const {
      sides: [left, right],
      oneWay,
    } of span.parts) {
      const parts = (a: NodeId, b: NodeId): boolean =>
        (left.includes(a) && right.includes(b)) || (right.includes(a) && left.includes(b))
      const borders = nodes.flatMap((node, lane) =>
        lane + 1 < nodes.length && parts(node, nodes[lane + 1] as NodeId) ? [lane] : [],
      )
      const upper = Math.min(...[left, right].map(side => Math.min(...side.map(node => nodes.indexOf(node)))))
      for (const lane of borders.length > 0 ? borders : [upper]) {
        const before = made.get(lane)
        made.set(lane, {
          key: `${span.key} ${lane}`,
          lane,
          fromMs: span.fromMs,
          toMs: span.toMs ?? endMs,
          oneWay: oneWay && (before?.oneWay ?? true),
        })
      }
    }
    return [...made.values()]
  })
}
