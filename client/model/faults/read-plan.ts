import type { ParsePlanResult, PlanTarget } from '#shared/chaos/validate-plan.ts'
import { loadMissions, missionIds } from '../../localized/missions.ts'

/** Returns the missions needed to validate a plan. One that is for no known mission is compared with all of them. */
const missionsToCheck = (id: string | undefined): readonly string[] =>
  id !== undefined && missionIds.includes(id) ? [id] : missionIds

/** Parses and validates the text of a fault plan. Few visits need the validator, so it is loaded on demand. */
export async function readPlan(text: string, target: PlanTarget = {}): Promise<ParsePlanResult> {
  const { parsePlan, plannedMissionId } = await import('#shared/chaos/validate-plan.ts')
  const missions = await loadMissions(missionsToCheck(plannedMissionId(text) ?? target.mission?.id))
  return parsePlan(missions, text, target)
}
