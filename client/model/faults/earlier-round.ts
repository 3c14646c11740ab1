// Turns a finished round of a class into a fault plan. It needs the simulation, so load it on demand.

import { isAddedFault } from '#shared/chaos/manual-faults.ts'
import { buildPlanFromRound } from '#shared/chaos/plan-from-round.ts'
import { decodeRecording, inputsOf } from '#shared/recording/format.ts'
import { missionOfEarlierRound, openRecordingInSteps } from '#shared/recording/open.ts'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { texts } from '#text/fault-list'
import { download } from '../../loader/download.ts'
import { loadMissions, missionIds } from '../../loader/missions.ts'
import { pathTo } from '../../navigation/paths.ts'
import { runInSlices } from '../run-in-slices.ts'
import type { LoadedPlan } from './plan-file.ts'

const ATTEMPTS_MAX = 3

/** Returns null if the server has no such file. */
async function downloadText(id: string, part: '' | '/facts', signal: AbortSignal): Promise<string | null> {
  const path = pathTo(`/api/recordings/${encodeURIComponent(id)}${part}`)
  const { status, text } = await download(path, { signal, attemptsMax: ATTEMPTS_MAX })
  return status === 200 ? text : null
}

/** Counts the faults that an instructor added during the round. It reads the inputs of any version. */
function countAddedFaults(text: string): number {
  const acceptAll = (): null => null
  const decoded = decodeRecording(text, acceptAll, acceptAll)
  if (!decoded.ok) return 0
  return inputsOf(decoded.recording).filter(input => input.kind === 'fault' && isAddedFault(input.id)).length
}

/**
 * Returns the faults of the cluster that got most of the instructor's, since a fault may have gone to one cluster only.
 * Rejects if the server is unreachable or `signal` aborts.
 */
export async function fetchPlanOfRound(round: PlayedRound, title: string, signal: AbortSignal): Promise<LoadedPlan> {
  const missions = await loadMissions([round.mission])
  const files = await Promise.all(
    round.clusters.map(async ({ id }) => {
      const text = await downloadText(id, '', signal)
      return text === null ? [] : [{ id, text, addedCount: countAddedFaults(text) }]
    }),
  )
  for (const { id, text } of files.flat().toSorted((a, b) => b.addedCount - a.addedCount)) {
    const storedFacts = missionOfEarlierRound(missions, text) && (await downloadText(id, '/facts', signal))
    const opened = await runInSlices(
      openRecordingInSteps(missions, text, { knownIds: missionIds, storedFacts }),
      signal,
    )
    if (!opened.ok) continue
    const { mission, recording, facts } = opened.replayed
    const plan = buildPlanFromRound(mission, recording.header, facts, title)
    return plan.steps.length === 0 ? { plan: null, error: texts.rounds.empty } : { plan, error: null }
  }
  return { plan: null, error: texts.rounds.unreadable }
}
