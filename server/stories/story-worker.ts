// The program of the threads that build stories and run challenges. Their catalogues are in the pseudo-language of
// `coded-text.ts`.

import { toPseudoLanguage } from '#shared/i18n/coded-text.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { STORY_CATALOGUES } from '#shared/review/story/stored-story.ts'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'
import { CATALOGUE_LOADERS } from '#text/catalogues'
import { LANGUAGES } from '#text/languages'
import { runChallengeJob } from '../class/challenge-job.ts'
import type { ChallengeJob } from '../class/challenge-job.ts'
import { runStoryJob } from './jobs.ts'
import type { StoryJob, StoryJobResult } from './jobs.ts'

/** A typical job takes under a second. */
const JOB_MS_MAX = 60_000

const pendingCatalogues = new Map(Object.entries(CATALOGUE_LOADERS))

async function switchToPseudoLanguage(name: string): Promise<void> {
  const catalogue = await pendingCatalogues.get(name)?.()
  if (catalogue === undefined) return
  const pseudoTexts = toPseudoLanguage(name, Object.keys(LANGUAGES).map(catalogue.textsIn))
  // A message that selects on `player` is a getter, to which nothing can be assigned.
  Object.defineProperties(catalogue.texts, Object.getOwnPropertyDescriptors(pseudoTexts))
  pendingCatalogues.delete(name)
}

function runToEnd<Result>(steps: Iterator<unknown, Result>, endMs: number): Result {
  while (performance.now() < endMs) {
    const step = steps.next()
    if (step.done === true) return step.value
  }
  throw new Error('The job took too long.')
}

/** Runs a job. Rejects if it takes too long. */
export default async function run(
  job: StoryJob | ({ kind: 'challenge' } & ChallengeJob),
): Promise<StoryJobResult | ChallengeAttempt> {
  // A mission reads its catalogues while it loads, which may be for a challenge and before its first story. The shared
  // modules read theirs only when they format.
  for (const name of [...Object.keys(STORY_CATALOGUES), 'missions/kit', `missions/${job.missionId}`])
    await switchToPseudoLanguage(name)
  const mission = await missionRegistry[job.missionId]?.load()
  const endMs = performance.now() + JOB_MS_MAX
  if (job.kind === 'challenge') return runChallengeJob(job, steps => runToEnd(steps, endMs))
  return mission === undefined ? {} : runStoryJob(mission, job, steps => runToEnd(steps, endMs))
}
