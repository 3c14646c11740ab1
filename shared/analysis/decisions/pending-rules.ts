import type { Rule, Mission } from '../../sim/model/mission.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { Level, NodeEvent, Self, MissionTypes, Trigger } from '../../sim/model/types.ts'
import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'
import { getOrInsert } from '../../util/collections.ts'

type RuleEntry = [id: string, rule: Rule<MissionTypes>]

/** A cache of each mission's rules by trigger, because a card looks up every message of the inbox. */
const ruleIndexes = new WeakMap<Mission, Map<Trigger, RuleEntry[]>>()

function rulesOn(mission: Mission, trigger: Trigger): readonly RuleEntry[] {
  const index = getOrInsert(ruleIndexes, mission, () => new Map())
  return getOrInsert(index, trigger, () =>
    Object.entries(mission.protocol.rules).filter(([, { on }]) => on.includes(trigger)),
  )
}

/** Returns the rules that would act on an event but are not automated at this help level, in the mission's order. */
export function pendingRules(mission: Mission, level: Level, self: Self, event: NodeEvent): RuleEntry[] {
  const automated = mission.protocol.levels[level]
  return rulesOn(mission, triggerOf(event)).filter(([id, rule]) => !automated.includes(id) && rule.when(self, event))
}

/** Returns the actions of the pending rules. Rules use randomness only for delays, so a fixed draw is enough. */
export const pendingActions = (
  mission: Mission,
  level: Level,
  self: Self,
  event: NodeEvent,
): MissionTypes['action'][] =>
  pendingRules(mission, level, self, event).flatMap(([, rule]) => rule.act(self, event, ALWAYS_MIN_RNG))
