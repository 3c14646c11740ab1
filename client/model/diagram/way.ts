import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { Chart, Placed } from './chart.ts'

/** One segment of a causal path: along a node's lane, or from one node to another. */
export interface Hop {
  from: Placed
  to: Placed
}

/** Places a causal path on a chart. Information carried by a client is drawn directly from one node to the next. */
export function hopsOf(
  { axis, nodes }: Pick<Chart, 'axis' | 'nodes'>,
  facts: readonly Fact[],
  way: readonly FactNo[],
): Hop[] {
  const places = way.flatMap((fact): Placed[] => {
    const node = facts[fact]?.node ?? null
    return node === null ? [] : [{ fact, at: axis.of(fact), seat: nodes.indexOf(node) }]
  })
  return places.slice(1).map((to, at) => ({ from: places[at] as Placed, to }))
}
