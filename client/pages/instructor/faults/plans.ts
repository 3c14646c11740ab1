// What earlier versions left for the faults of single rounds: a plan in a link, and a setting in the browser.

import { signal } from '@preact/signals'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { texts } from '#text/instructor'
import type { LoadedPlan } from '../../../model/faults/plan-file.ts'
import { decodePlanFragment } from '../../../model/faults/read-plan.ts'
import { replaceUrl } from '../../../storage/history-entry.ts'
import { loadItem, tryOr } from '../../../storage/safe-storage.ts'

/** Up to version 3.0, the browser stored `off` here if single rounds were to have no planned faults. */
const AUTO_RUN_KEY = 'netsplit-host-plan'

/** Returns whether that setting is off, and forgets it: from then on the class stores the choice. */
export function takeStoredNoFaults(): boolean {
  const isOff = loadItem(AUTO_RUN_KEY) === 'off'
  tryOr(() => localStorage.removeItem(AUTO_RUN_KEY), undefined)
  return isOff
}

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
