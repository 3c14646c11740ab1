import { formatText } from '../i18n/message.ts'
import type { TimedText } from '../sim/model/view/screen.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Level } from '../sim/model/types.ts'

/** Returns a mission's text with its durations filled in for a help level. */
export function resolveText(text: TimedText, { setup }: Pick<Mission, 'setup'>, level: Level): string {
  // `defineMission` has checked the text's arguments against the mission's own type of timings.
  return formatText(text, setup.timings(level) as never)
}

/** Returns the rules of a mission's rule card, with their durations filled in for a help level. */
export const ruleCardAtLevel = (mission: Mission, level: Level): { strong: string; rest: string }[] =>
  mission.lesson.ruleCard.rules.map(({ strong, rest }) => ({
    strong: resolveText(strong, mission, level),
    rest: resolveText(rest, mission, level),
  }))

/**
 * Returns the mission as the player of a role sees it: with that role's rule card, and without the rules of other
 * roles.
 */
export function missionForRole(mission: Mission, role: string | undefined): Mission {
  const roleText = mission.lesson.roles?.[role ?? '']
  if (roleText === undefined) return mission
  return {
    ...mission,
    lesson: { ...mission.lesson, ruleCard: roleText.ruleCard },
    protocol: {
      ...mission.protocol,
      rules: Object.fromEntries(
        Object.entries(mission.protocol.rules).filter(([, rule]) => (rule.role ?? role) === role),
      ),
    },
  }
}
