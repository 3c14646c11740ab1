import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** Returns the given facts and their causal past, by following every `before` edge. */
export function causalPast(facts: readonly Fact[], ...from: FactNo[]): Set<FactNo> {
  const past = new Set(from)
  for (const n of past) for (const cause of facts[n]!.before) past.add(cause)
  return past
}
