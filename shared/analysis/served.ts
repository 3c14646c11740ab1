import type { FactOf } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'

/** Returns true if the mission counts the reply as a success. */
export const isServed = (
  { workload: { outcome } }: Pick<MissionModel, 'workload'>,
  { reply }: FactOf<'replied'>,
): boolean => outcome === undefined || outcome(reply) === 'served'
