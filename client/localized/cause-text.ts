import { describeChain } from '#shared/describe/facts.ts'
import type { RootCause } from '#shared/sim/model/results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

/** Describes a root cause in one sentence: the decision that is to blame or, if there is none, the violation. */
export function describeCause(cause: Omit<RootCause, 'violations'>, mission: Mission): string {
  const [decision, , effect] = describeChain(cause, mission)
  return (decision.atMs === null ? effect : decision).sentence
}
