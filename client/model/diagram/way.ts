import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { Chart, Placed } from './chart.ts'

/** A stretch of the way that news took: along one node's life, or from one node to another. */
export interface Hop {
  from: Placed
  to: Placed
}

/**
 * The way of news, from fact to fact, as it lies on a chart. What a customer carried goes straight from the node it
 * left to the one it came to.
 */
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
