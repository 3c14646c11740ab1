import type { FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'

/** Returns true if the mission counts the reply as a success. */
export const isServed = ({ workload: { outcome } }: Pick<Mission, 'workload'>, { reply }: FactOf<'replied'>): boolean =>
  outcome === undefined || outcome(reply) === 'served'
