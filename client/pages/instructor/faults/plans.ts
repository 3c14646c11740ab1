// Client-side state and file handling for fault plans. The server holds the plan that the next rounds will run.

import { signal } from '@preact/signals'
import { randomStepsForLap } from '#shared/chaos/repeat-plan.ts'
import type { PlanTarget } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { decodeText } from '#shared/util/decode-text.ts'
import { texts as commonTexts } from '#text/common'
import { texts } from '#text/instructor'
import { decodePlanFragment, readPlan } from '../../../model/faults/read-plan.ts'
import { planFileName, saveFile } from '../../../storage/save-file.ts'
import { replaceUrl } from '../../../storage/history-entry.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { loadItem, writeItem } from '../../../storage/safe-storage.ts'

const STORAGE_KEY = 'netsplit-host-plan'
const SEED_MAX = 100_000

/** Whether the fault plan runs automatically. Sent when a round starts, and persisted in local storage. */
export const shouldAutoRunPlan = signal(loadItem(STORAGE_KEY) !== 'off')
export function setAutoRunPlan(enabled: boolean): void {
  shouldAutoRunPlan.value = enabled
  // Without storage, the setting lasts until the page is closed.
  writeItem(STORAGE_KEY, enabled ? 'on' : 'off')
}

/** A plan read from a file or link, or the error from reading it. */
export type LoadedPlan = { plan: FaultPlan; error: null } | { plan: null; error: string }
/** The plan of the link that opened this page, until it is used. */
export const loadedPlan = signal<LoadedPlan | null>(null)

/** Moves a fault plan from the URL fragment, if there is one, into `loadedPlan`. */
export async function takePlanFromUrl(): Promise<void> {
  const result = await decodePlanFragment(location.hash)
  if (result === null) return
  replaceUrl(`${location.pathname}${location.search}`)
  loadedPlan.value = result.ok
    ? { plan: result.plan, error: null }
    : { plan: null, error: result.error === null ? texts.plans.brokenLink : formatPlanError(result.error) }
}

const randomPlanTitle = (seed: number | null): string => texts.plans.randomTitle({ seed: seed ?? 0 })
export const isRandomPlan = (plan: FaultPlan): boolean => plan.title === randomPlanTitle(plan.seed)

/**
 * Returns a new random plan within the mission's limits. In a long round, the server extends it using the same seed.
 */
export function createRandomPlan(mission: Mission, clusterSize: number): FaultPlan {
  const seed = 1 + Math.floor(Math.random() * SEED_MAX)
  return {
    format: PLAN_FORMAT,
    title: randomPlanTitle(seed),
    missionId: mission.id,
    seed,
    steps: randomStepsForLap(mission, seed, nodeCountOf(mission, clusterSize)),
  }
}

/** Reads and validates a plan from a local file. A validation error includes the path of the field. */
export async function readPlanFile(file: File, use: PlanTarget): Promise<LoadedPlan> {
  const bytes = await file.arrayBuffer().catch(() => null)
  if (bytes === null) return { plan: null, error: texts.plans.unreadable({ name: file.name }) }
  const text = decodeText(new Uint8Array(bytes))
  if (text === null) return { plan: null, error: `${file.name}: ${commonTexts.notText}` }
  const result = await readPlan(text, use)
  return result.ok
    ? { plan: result.plan, error: null }
    : { plan: null, error: `${file.name}: ${formatPlanError(result.error)}` }
}

export function downloadPlan(plan: FaultPlan): void {
  saveFile(planFileName(plan.title), [encodePlan(plan)], 'application/json')
}
