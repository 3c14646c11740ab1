import { signal } from '@preact/signals'
import { monkeyLap } from '#shared/chaos/repeat-plan.ts'
import type { PlanUse } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { ChaosPlan } from '#shared/chaos/plan.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { fileName } from '../../../model/faults/plan-script.ts'
import { texts } from '../../../texts/host.ts'
import { planErrorWords } from '../../../localized/plan-errors.ts'
import { planInFragment } from '../../../link/storage/plan-link.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import { showAddress } from '../../../link/page/history-entry.ts'

/**
 * Chaos plans in the instructor's hands. Which one the next rounds run is the server's to know; this is what the page
 * adds.
 */

const storageKey = 'netsplit-host-plan'
const seedsMost = 100_000

function firstRuns(): boolean {
  try {
    return localStorage.getItem(storageKey) !== 'off'
  } catch {
    return true
  }
}

/** Whether the plan runs by itself; sent when the round starts, and kept so that a page opened anew knows it. */
export const planRuns = signal(firstRuns())
export function setPlanRuns(runs: boolean): void {
  planRuns.value = runs
  try {
    localStorage.setItem(storageKey, runs ? 'on' : 'off')
  } catch {
    /* it holds until the page is closed */
  }
}

/** What was read from a file or a link and not used yet: a plan, or what is wrong with it. */
export type Loaded = { plan: ChaosPlan; error: null } | { plan: null; error: string }
export const loaded = signal<Loaded | null>(null)

/** Takes a plan out of the page's address, if one came along, and offers it. */
export async function takePlan(): Promise<void> {
  const found = await planInFragment(location.hash)
  if (found === null) return
  showAddress(`${location.pathname}${location.search}`)
  loaded.value = found.ok
    ? { plan: found.plan, error: null }
    : { plan: null, error: found.error === null ? texts.plans.brokenLink : planErrorWords(found.error) }
}

const monkeyTitle = (seed: number | null): string => texts.plans.monkeyTitle(seed ?? 0)
export const isMonkey = (plan: ChaosPlan): boolean => plan.title === monkeyTitle(plan.seed)

/**
 * A random plan within the mission's limits, another one each time. In a long round the room lets the same monkey go
 * on.
 */
export function monkey(mission: Scenario, clusterSize: number): ChaosPlan {
  const seed = 1 + Math.floor(Math.random() * seedsMost)
  return {
    format: PLAN_FORMAT,
    title: monkeyTitle(seed),
    scenario: mission.id,
    seed,
    steps: monkeyLap(mission, seed, clusterSize),
  }
}

/** The checks of plans know every mission, so they are loaded only when a plan is read or saved. */
export const planChecks = () => import('#shared/chaos/validate-plan.ts')

/** Reads a plan from a file of this computer; what is wrong with it is said with the path of the field. */
export async function readFile(file: File, use: PlanUse): Promise<Loaded> {
  const text = await file.text().catch(() => null)
  if (text === null) return { plan: null, error: texts.plans.unreadable(file.name) }
  const read = (await planChecks()).readPlan(text, use)
  return read.ok
    ? { plan: read.plan, error: null }
    : { plan: null, error: `${file.name}: ${planErrorWords(read.error)}` }
}

/** Hands a plan over as a file. */
export function download(plan: ChaosPlan): void {
  saveFile(fileName(plan.title), [encodePlan(plan)], 'application/json')
}
