import type { Scenario } from '../../../shared/sim/model/scenario.ts'

/** A mission as the player of a role reads it: with the card of that role, and none of the rules of another. */
export function inRole(scenario: Scenario, role: string | undefined): Scenario {
  const own = scenario.lesson.roles?.[role ?? '']
  if (own === undefined) return scenario
  return {
    ...scenario,
    lesson: { ...scenario.lesson, ruleCard: own.ruleCard },
    rules: Object.fromEntries(Object.entries(scenario.rules).filter(([, rule]) => (rule.role ?? role) === role)),
  }
}
