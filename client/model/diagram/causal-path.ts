import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { SpaceTimeChart, PlacedEvent } from './chart.ts'

/** One segment of a causal path: along a node's lane, or from one node to another. */
export interface CausalHop {
  from: PlacedEvent
  to: PlacedEvent
}

/** Places a causal path on a chart. Information carried by a client is drawn directly from one node to the next. */
export function pathToHops(
  { axis, nodes }: Pick<SpaceTimeChart, 'axis' | 'nodes'>,
  facts: readonly Fact[],
  path: readonly FactNo[],
): CausalHop[] {
  const events = path.flatMap((fact): PlacedEvent[] => {
    const node = facts[fact]?.node ?? null
    return node === null ? [] : [{ fact, at: axis.positionOf(fact), seat: nodes.indexOf(node) }]
  })
  return events.slice(1).map((to, index) => ({ from: events[index] as PlacedEvent, to }))
}
