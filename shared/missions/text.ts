import { formatSecondsWithUnit } from '../i18n/format.ts'
import { fail } from '../sim/model/assert.ts'
import type { TimedText } from '../sim/model/view/screen.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Level } from '../sim/model/types.ts'

/**
 * A text of a mission as it reads at a level: the durations that it names are those of a round there. Throws on a name
 * that the mission's timings do not have.
 */
export function resolveText(text: TimedText, { id, timings }: Pick<Mission, 'id' | 'timings'>, level: Level): string {
  if (typeof text === 'string') return text
  const durations = timings(level)
  return text(name => formatSecondsWithUnit(durations[name] ?? fail(`${id} has no duration named ${name}`)))
}

/** The rules of a mission's card as they read at a level. */
export const ruleCardAtLevel = (mission: Mission, level: Level): { strong: string; rest: string }[] =>
  mission.lesson.ruleCard.rules.map(({ strong, rest }) => ({
    strong: resolveText(strong, mission, level),
    rest: resolveText(rest, mission, level),
  }))

/** A mission as the player of a role reads it: with the card of that role, and none of the rules of another. */
export function missionForRole(mission: Mission, role: string | undefined): Mission {
  const own = mission.lesson.roles?.[role ?? '']
  if (own === undefined) return mission
  return {
    ...mission,
    lesson: { ...mission.lesson, ruleCard: own.ruleCard },
    rules: Object.fromEntries(Object.entries(mission.rules).filter(([, rule]) => (rule.role ?? role) === role)),
  }
}
