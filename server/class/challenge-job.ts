// One run of a challenge. The story threads import this module, so it must not reach `#platform`: that loads every
// mission before they have switched its catalogue to the pseudo-language.

import { loadChallenge } from '#shared/challenges/registry.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'

/** `setting` is a result of `parseSetting`. */
export interface ChallengeJob {
  missionId: string
  setting: ChallengeSetting
}

/** Runs a job with `run`: in a worker thread or, in the demo class, in time slices. */
export async function runChallengeJob(
  { missionId, setting }: ChallengeJob,
  run: <Result>(steps: Generator<void, Result, void>) => Promise<Result> | Result,
): Promise<ChallengeAttempt> {
  // Imported on demand, because the demo class seldom needs the download.
  const { runChallengeInSteps } = await import('#shared/challenges/run.ts')
  const challenge = (await loadChallenge(missionId)) ?? fail(`${missionId} has no challenge`)
  return (await run(runChallengeInSteps(challenge, setting))).attempt
}
