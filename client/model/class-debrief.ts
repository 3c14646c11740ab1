// Computes a class's debrief in time slices. The shortlisted clusters are analysed once, for the cause and for the
// stories. Any other cluster is fetched and analysed only when its story is asked for.

import type { StorySubject } from '#shared/classroom/session/slides.ts'
import { analyseRoundInSteps, chooseCauseInSteps } from '#shared/review/debrief/cause/choose.ts'
import type { AnalysedRound, ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import { classStoriesInSteps, storyFramesInSteps } from '#shared/review/story/class-stories.ts'
import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { fetchRecordings } from '../link/api/recordings.ts'
import { LONG_SLICE_MS, runInSlices } from './run-in-slices.ts'

/** The recordings of a class's round. */
export interface ClassRecordings {
  /** In cluster order. */
  ids: readonly string[]
  /** The indices that the server chose with `shortlistClusters`. Undefined means all. */
  shortlist: readonly number[] | undefined
}

/** Its promises never reject. After a failure there is no cause, or a story has no frames. */
export interface ClassDebrief {
  cause: Promise<ChosenCause | null>
  framesOf(subject: StorySubject): Promise<readonly StoryFrame[]>
}

function startDebrief(
  mission: Mission,
  { ids, shortlist = [...ids.keys()] }: ClassRecordings,
  signal: AbortSignal,
): ClassDebrief {
  const run = <Result>(steps: Generator<unknown, Result, void>) =>
    runInSlices(steps, signal, () => undefined, LONG_SLICE_MS)
  const logFailure = (error: unknown): null => {
    if (!signal.aborted) console.error(error)
    return null
  }

  const roundsByCluster = new Map<number, AnalysedRound>()
  async function analyse(clusters: readonly number[]): Promise<AnalysedRound[]> {
    // All downloads start at once, because the server is busy with those of the students.
    const missing = clusters.filter(cluster => !roundsByCluster.has(cluster))
    const fetched = await Promise.all(
      missing.map(cluster => fetchRecordings(mission, ids.slice(cluster, cluster + 1), signal)),
    )
    for (const [index, cluster] of missing.entries())
      for (const recording of fetched[index] ?? [])
        roundsByCluster.set(cluster, await run(analyseRoundInSteps(mission, recording)))
    return clusters.flatMap(cluster => roundsByCluster.get(cluster) ?? [])
  }
  const analysed = analyse(shortlist)
  const cause = analysed.then(rounds => run(chooseCauseInSteps(mission, rounds))).catch(logFailure)
  const stories = analysed
    .then(async rounds => run(classStoriesInSteps(mission, rounds, await cause)))
    .catch(logFailure)

  async function computeFrames(subject: StorySubject): Promise<readonly StoryFrame[]> {
    const ofClass = await stories
    if (typeof subject !== 'number') return ofClass?.[subject] ?? []
    const [round] = (await analyse([subject]).catch(logFailure)) ?? []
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

/** Returns the debrief of a round. A call for another round cancels this one. */
export function loadClassDebrief(mission: Mission, recordings: ClassRecordings): ClassDebrief {
  const key = recordings.ids.join()
  if (latest?.key !== key) {
    latest?.controller.abort()
    const controller = new AbortController()
    latest = { key, controller, debrief: startDebrief(mission, recordings, controller.signal) }
  }
  return latest.debrief
}
