import { availabilityOf, createAvailabilityState, foldAvailability } from '../sim/model/availability.ts'
import type { Availability } from '../sim/model/availability.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'

/** Returns true if the mission counts the reply as a success. */
export const isServed = (
  { workload: { outcome } }: Pick<MissionModel, 'workload'>,
  { reply }: FactOf<'replied'>,
): boolean => outcome === undefined || outcome(reply) === 'served'

/** Counts the share served of one cluster. `onFact` takes each of its facts, in order. */
export function watchAvailability(mission: Pick<MissionModel, 'workload'>): {
  onFact(fact: Fact): void
  result(): Availability
} {
  const state = createAvailabilityState()
  const isSuccess = (fact: FactOf<'replied'>): boolean => isServed(mission, fact)
  return { onFact: fact => foldAvailability(state, fact, isSuccess), result: () => availabilityOf(state) }
}
