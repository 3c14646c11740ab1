// Retargets recorded faults for a fork that has a different leader. A recording may say "isolate C" because C was the
// leader. If A leads in the fork, that partition is harmless, so A and C are swapped in the fault's parameters.

import { leaderOrLockHolder, watchLeaders } from '../chaos/leaders.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Json, NodeId } from '../sim/model/types.ts'
import type { FaultInput } from './run.ts'

/** Maps each fault's id to the leader or lock holder at the time it started. Omits the fault if there was neither. */
export function leadersAtFaults(mission: Mission, facts: readonly Fact[]): ReadonlyMap<string, NodeId> {
  const leaders = watchLeaders(mission)
  const leaderByFault = new Map<string, NodeId>()
  for (const fact of facts) {
    const leader = fact.kind === 'fault-started' ? leaderOrLockHolder(leaders) : undefined
    if (fact.kind === 'fault-started' && leader !== undefined) leaderByFault.set(fact.fault, leader)
    leaders.onFact(fact)
  }
  return leaderByFault
}

/** Returns the fault with two nodes swapped in its parameters, or unchanged if either node is undefined. */
export function swapNodes(fault: FaultInput, first: NodeId | undefined, second: NodeId | undefined): FaultInput {
  if (first === undefined || second === undefined) return fault
  const swapped = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(swapped)
    if (typeof value !== 'object' || value === null) return value === first ? second : value === second ? first : value
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, swapped(part ?? null)]))
  }
  return { ...fault, params: swapped(fault.params) }
}
