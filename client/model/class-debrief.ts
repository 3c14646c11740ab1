// Computes a class's debrief in time slices. Each cluster's round is analysed once, for the cause and for all stories.

import type { StorySubject } from '#shared/classroom/session/slides.ts'
import { analyseRoundInSteps, chooseCauseInSteps } from '#shared/debrief/cause/choose.ts'
import type { AnalysedRound, ChosenCause } from '#shared/debrief/cause/choose.ts'
import { classStoriesInSteps, storyFramesInSteps } from '#shared/story/class-stories.ts'
import type { StoryFrame } from '#shared/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { fetchRecordings } from '../link/api/recordings.ts'
import { LONG_SLICE_MS, runInSlices } from './what-if/run-in-slices.ts'

/** Its promises never reject. After a failure there is no cause, or a story has no frames. */
export interface ClassDebrief {
  cause: Promise<ChosenCause | null>
  framesOf(subject: StorySubject): Promise<readonly StoryFrame[]>
}

function startDebrief(mission: Mission, ids: readonly string[], signal: AbortSignal): ClassDebrief {
  const run = <Result>(steps: Generator<unknown, Result, void>) =>
    runInSlices(steps, signal, () => undefined, LONG_SLICE_MS)
  const logFailure = (error: unknown): null => {
    if (!signal.aborted) console.error(error)
    return null
  }

  const roundsByCluster = new Map<number, AnalysedRound>()
  async function analyseRounds(): Promise<AnalysedRound[]> {
    for (const [cluster, id] of ids.entries())
      for (const recording of await fetchRecordings(mission, [id], signal))
        roundsByCluster.set(cluster, await run(analyseRoundInSteps(mission, recording)))
    return [...roundsByCluster.values()]
  }
  const analysed = analyseRounds()
  const cause = analysed.then(rounds => run(chooseCauseInSteps(mission, rounds))).catch(logFailure)
  const stories = analysed
    .then(async rounds => run(classStoriesInSteps(mission, rounds, await cause)))
    .catch(logFailure)

  async function computeFrames(subject: StorySubject): Promise<readonly StoryFrame[]> {
    const ofClass = await stories
    if (typeof subject !== 'number') return ofClass?.[subject] ?? []
    const round = roundsByCluster.get(subject)
    return (round && (await run(storyFramesInSteps(mission, round)).catch(logFailure))) ?? []
  }
  const cachedFrames = new Map<StorySubject, Promise<readonly StoryFrame[]>>()
  return {
    cause,
    framesOf(subject) {
      const frames = cachedFrames.get(subject) ?? computeFrames(subject)
      cachedFrames.set(subject, frames)
      return frames
    },
  }
}

/** The latest round's debrief, so that all components of a page share one computation. */
let latest: { key: string; controller: AbortController; debrief: ClassDebrief } | null = null

/** Returns the debrief of the recordings of all clusters, in order. A call for another round cancels this one. */
export function loadClassDebrief(mission: Mission, ids: readonly string[]): ClassDebrief {
  const key = ids.join()
  if (latest?.key !== key) {
    latest?.controller.abort()
    const controller = new AbortController()
    latest = { key, controller, debrief: startDebrief(mission, ids, controller.signal) }
  }
  return latest.debrief
}
