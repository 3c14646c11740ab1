import { chooseCauseInSteps } from '#shared/debrief/cause/choose.ts'
import type { ChosenCause } from '#shared/debrief/cause/choose.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { fetchRecordings } from '../link/api/recordings.ts'
import { runInSlices } from './what-if/run-in-slices.ts'

/** The latest round's cause, so that all components of a page share one computation. */
let latest: { key: string; controller: AbortController; cause: Promise<ChosenCause | null> } | null = null

async function choose(mission: Mission, ids: readonly string[], signal: AbortSignal): Promise<ChosenCause | null> {
  try {
    const recordings = await fetchRecordings(mission, ids, signal)
    return await runInSlices(chooseCauseInSteps(mission, recordings), signal, () => undefined)
  } catch (error) {
    if (!signal.aborted) console.error(error)
    return null
  }
}

/** Fetches a round's recordings and chooses its cause in time slices. A call for another round cancels this one. */
export function loadChosenCause(mission: Mission, ids: readonly string[]): Promise<ChosenCause | null> {
  const key = ids.join()
  if (latest?.key !== key) {
    latest?.controller.abort()
    const controller = new AbortController()
    latest = { key, controller, cause: choose(mission, ids, controller.signal) }
  }
  return latest.cause
}
