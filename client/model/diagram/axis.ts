import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'

export type AxisKind = 'true' | 'logical'

/** The diagram's horizontal axis: true time in ms, or Lamport time. */
export interface Axis {
  kind: AxisKind
  /** The position of the end of the round. */
  end: number
  positionOf(fact: FactNo): number
}

/**
 * Returns each fact's Lamport clock ("Time, clocks, and the ordering of events in a distributed system", 1978): one
 * more than the highest clock among its causes in `before`. Clocks start at 1.
 */
export function lamportClocks(facts: readonly Fact[]): Int32Array {
  const clocks = new Int32Array(facts.length)
  for (const { n, before } of facts) {
    let highest = 0
    for (const cause of before) highest = Math.max(highest, clocks[cause] as number)
    clocks[n] = highest + 1
  }
  return clocks
}

/** Creates an axis for `facts`. An unknown fact is placed at 0. */
export function createAxis(kind: AxisKind, facts: readonly Fact[], endMs: SimMs): Axis {
  if (kind === 'true') return { kind, end: endMs, positionOf: fact => facts[fact]?.atMs ?? 0 }
  const clocks = lamportClocks(facts)
  return { kind, end: clocks.reduce((max, clock) => Math.max(max, clock), 1), positionOf: fact => clocks[fact] ?? 0 }
}
