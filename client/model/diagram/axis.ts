import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'

export type AxisKind = 'true' | 'logical'

/** Where facts lie from left to right: by true time in ms, or by their logical clock. */
export interface Axis {
  kind: AxisKind
  /** Where the round ends. */
  end: number
  of(fact: FactNo): number
}

/**
 * Lamport clocks of facts ("Time, clocks, and the ordering of events in a distributed system", 1978): one more than the
 * highest of its causes by `before`, so every cause has a lower one than its effect. From 1.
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

/** An axis for a history; a fact that is not in it lies at 0. */
export function axisOf(kind: AxisKind, facts: readonly Fact[], endMs: SimMs): Axis {
  if (kind === 'true') return { kind, end: endMs, of: fact => facts[fact]?.atMs ?? 0 }
  const clocks = lamportClocks(facts)
  return { kind, end: clocks.reduce((most, clock) => Math.max(most, clock), 1), of: fact => clocks[fact] ?? 0 }
}
