import type { Rule, Mission } from '../../sim/model/mission.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { Level, NodeEvent, Self, MissionTypes } from '../../sim/model/types.ts'
import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'

/** Returns the rules that would act on an event but are not automated at this help level, in the mission's order. */
export function pendingRules(
  mission: Mission,
  level: Level,
  self: Self,
  event: NodeEvent,
): [id: string, rule: Rule<MissionTypes>][] {
  const trigger = triggerOf(event)
  const automated = mission.protocol.levels[level]
  return Object.entries(mission.protocol.rules).filter(
    ([id, rule]) => !automated.includes(id) && rule.on.includes(trigger) && rule.when(self, event),
  )
}

/** Returns the actions of the pending rules. Rules use randomness only for delays, so a fixed draw is enough. */
export const pendingActions = (
  mission: Mission,
  level: Level,
  self: Self,
  event: NodeEvent,
): MissionTypes['action'][] =>
  pendingRules(mission, level, self, event).flatMap(([, rule]) => rule.act(self, event, ALWAYS_MIN_RNG))
