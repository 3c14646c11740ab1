import type { ParsePlanResult, PlanTarget } from '#shared/chaos/validate-plan.ts'
import type { PlanError } from '#shared/chaos/plan-errors.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { loadMissions, missionIds } from '../../loader/missions.ts'
import { decodeFragment } from '../../storage/packed-fragment.ts'

/** Returns the missions needed to validate a plan. One that is for no known mission is compared with all of them. */
const missionsToCheck = (id: string | undefined): readonly string[] =>
  id !== undefined && missionIds.includes(id) ? [id] : missionIds

/** Parses and validates the text of a fault plan. Few visits need the validator, so it is loaded on demand. */
export async function readPlan(text: string, target: PlanTarget = {}): Promise<ParsePlanResult> {
  const { parsePlan, plannedMissionId } = await import('#shared/chaos/validate-plan.ts')
  const missions = await loadMissions(missionsToCheck(plannedMissionId(text) ?? target.mission?.id))
  return parsePlan(missions, text, target)
}

// Reads the links to fault plans that version 1.1 made: `/instructor#plan=...`.

const PREFIX = '#plan='

type PlanLinkResult = { ok: true; plan: FaultPlan } | { ok: false; error: PlanError | null }

/**
 * Decodes the plan in a URL fragment, or returns null if there is none. On failure, `error` is the validation error, or
 * null if the fragment cannot be decoded. Never rejects.
 */
export async function decodePlanFragment(hash: string): Promise<PlanLinkResult | null> {
  if (!hash.startsWith(PREFIX)) return null
  const text = await decodeFragment(PREFIX, hash)
  if (text === null) return { ok: false, error: null }
  return readPlan(text).catch(() => ({ ok: false, error: null }))
}
