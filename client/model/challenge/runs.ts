// Runs challenges in the page. Time slices keep it responsive: see docs/decisions/52-a-challenge-is-a-function.md.

import type { Challenge } from '#shared/challenges/challenge.ts'
import { runChallengeInSteps } from '#shared/challenges/run.ts'
import type { ChallengeRun } from '#shared/challenges/run.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { runInSlices } from '../run-in-slices.ts'

const cachedRuns = new Map<string, Promise<ChallengeRun>>()

/** Runs a valid setting, at most once in a page's life. If the run fails, the next call tries again. */
export function runChallenge(challenge: Challenge, setting: ChallengeSetting): Promise<ChallengeRun> {
  const key = [challenge.mission.id, ...Object.keys(challenge.sliders).map(slider => setting[slider])].join()
  return getOrInsert(cachedRuns, key, () =>
    runInSlices(runChallengeInSteps(challenge, setting), new AbortController().signal).catch((error: unknown) => {
      cachedRuns.delete(key)
      throw error
    }),
  )
}
