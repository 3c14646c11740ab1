import { foremost, watchLeaders } from '../chaos/leaders.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Json, NodeId } from '../sim/model/types.ts'
import type { FaultInput } from './run.ts'

/**
 * The same faults in a history with another leader. A recording says "cut off C", because C led. Where A leads instead,
 * that cut is harmless: so A and C change places in it.
 */

/** By the id of each fault of a round, the node that led or held the lock when it began; none where nobody did. */
export function leadersAtFaults(mission: Scenario, facts: readonly Fact[]): ReadonlyMap<string, NodeId> {
  const leaders = watchLeaders(mission)
  const led = new Map<string, NodeId>()
  for (const fact of facts) {
    const leader = fact.kind === 'fault-started' ? foremost(leaders) : undefined
    if (fact.kind === 'fault-started' && leader !== undefined) led.set(fact.fault, leader)
    leaders.take(fact)
  }
  return led
}

/** A fault in which two nodes have changed places; the same fault where one of the two is missing. */
export function withSwapped(fault: FaultInput, one: NodeId | undefined, other: NodeId | undefined): FaultInput {
  if (one === undefined || other === undefined) return fault
  const swapped = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(swapped)
    if (typeof value !== 'object' || value === null) return value === one ? other : value === other ? one : value
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, swapped(part ?? null)]))
  }
  return { ...fault, params: swapped(fault.params) }
}
