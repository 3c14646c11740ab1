import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** All that is in the past of some facts, themselves included: by walking every edge, no clocks. */
export function pastOf(facts: readonly Fact[], ...from: FactNo[]): Set<FactNo> {
  const past = new Set(from)
  for (const n of past) for (const cause of facts[n]!.before) past.add(cause)
  return past
}
