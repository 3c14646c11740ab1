import { signal } from '@preact/signals'
import { randomStepsForLap } from '#shared/chaos/repeat-plan.ts'
import type { PlanTarget } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { fileName } from '../../../model/faults/plan-script.ts'
import { texts } from '../../../texts/host.ts'
import { describePlanError } from '../../../localized/plan-errors.ts'
import { planInFragment } from '../../../link/storage/plan-link.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import { showAddress } from '../../../link/page/history-entry.ts'

/** Client-side state and file handling for fault plans. The server holds the plan that the next rounds will run. */

const storageKey = 'netsplit-host-plan'
const SEED_MAX = 100_000

function firstRuns(): boolean {
  try {
    return localStorage.getItem(storageKey) !== 'off'
  } catch {
    return true
  }
}

/** Whether the fault plan runs automatically. Sent when a round starts, and persisted in local storage. */
export const planRuns = signal(firstRuns())
export function setPlanRuns(runs: boolean): void {
  planRuns.value = runs
  try {
    localStorage.setItem(storageKey, runs ? 'on' : 'off')
  } catch {
    /* Without storage, the setting lasts until the page is closed. */
  }
}

/** A plan read from a file or link and not yet used, or the error from reading it. */
export type Loaded = { plan: FaultPlan; error: null } | { plan: null; error: string }
export const loaded = signal<Loaded | null>(null)

/** Moves a fault plan from the URL fragment, if there is one, into `loadedPlan`. */
export async function takePlan(): Promise<void> {
  const found = await planInFragment(location.hash)
  if (found === null) return
  showAddress(`${location.pathname}${location.search}`)
  loaded.value = found.ok
    ? { plan: found.plan, error: null }
    : { plan: null, error: found.error === null ? texts.plans.brokenLink : describePlanError(found.error) }
}

const monkeyTitle = (seed: number | null): string => texts.plans.monkeyTitle(seed ?? 0)
export const isMonkey = (plan: FaultPlan): boolean => plan.title === monkeyTitle(plan.seed)

/**
 * Returns a new random plan within the mission's limits. In a long round, the server extends it using the same seed.
 */
export function monkey(mission: Mission, clusterSize: number): FaultPlan {
  const seed = 1 + Math.floor(Math.random() * SEED_MAX)
  return {
    format: PLAN_FORMAT,
    title: monkeyTitle(seed),
    scenario: mission.id,
    seed,
    steps: randomStepsForLap(mission, seed, clusterSize),
  }
}

/** Loads the plan validator on demand, because it imports every mission. */
export const planChecks = () => import('#shared/chaos/validate-plan.ts')

/** Reads and validates a plan from a local file. A validation error includes the path of the field. */
export async function readFile(file: File, use: PlanTarget): Promise<Loaded> {
  const text = await file.text().catch(() => null)
  if (text === null) return { plan: null, error: texts.plans.unreadable(file.name) }
  const read = (await planChecks()).parsePlan(text, use)
  return read.ok
    ? { plan: read.plan, error: null }
    : { plan: null, error: `${file.name}: ${describePlanError(read.error)}` }
}

export function download(plan: FaultPlan): void {
  saveFile(fileName(plan.title), [encodePlan(plan)], 'application/json')
}
