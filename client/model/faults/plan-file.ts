// Reads and saves the files of fault plans.

import { encodePlan } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { decodeText } from '#shared/util/decode-text.ts'
import { texts as commonTexts } from '#text/common'
import { texts } from '#text/fault-list'
import { planFileName, saveFile } from '../../storage/save-file.ts'
import { readPlan } from './read-plan.ts'

/** A plan from a file, a link or an earlier round, or a sentence that says why there is none. */
export type LoadedPlan = { plan: FaultPlan; error: null } | { plan: null; error: string }

/** Reads a plan, and validates it for the mission that it names, or else for `mission`. An error names the field. */
export async function readPlanFile(file: File, mission: Mission): Promise<LoadedPlan> {
  const bytes = await file.arrayBuffer().catch(() => null)
  if (bytes === null) return { plan: null, error: texts.unreadable({ name: file.name }) }
  const text = decodeText(new Uint8Array(bytes))
  if (text === null) return { plan: null, error: `${file.name}: ${commonTexts.notText}` }
  const here = await readPlan(text, { mission })
  const result = !here.ok && here.error.code === 'other-mission' ? await readPlan(text) : here
  return result.ok
    ? { plan: result.plan, error: null }
    : { plan: null, error: `${file.name}: ${formatPlanError(result.error)}` }
}

export function downloadPlan(plan: FaultPlan): void {
  saveFile(planFileName(plan.title), [encodePlan(plan)], 'application/json')
}
