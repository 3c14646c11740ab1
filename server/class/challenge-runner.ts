// Computes the outcomes of challenges for all classes of a server. A setting always has the same outcome, so it is
// computed once.

import { versionOf } from '#shared/challenges/challenge.ts'
import type { Challenge } from '#shared/challenges/challenge.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { runInSlices } from '../infra/time-slices.ts'
import { runChallengeJob } from './challenge-job.ts'
import type { ChallengeJob } from './challenge-job.ts'

/** An outcome takes a few hundred bytes, and a class has at most 300. */
const CACHED_OUTCOMES_MAX = 5_000

const keyOf = (challenge: Challenge, setting: ChallengeSetting): string =>
  JSON.stringify([challenge.mission.id, versionOf(challenge), setting])

export class ChallengeRunner {
  readonly #runJob: (job: ChallengeJob) => Promise<ChallengeAttempt>
  readonly #cachedMax: number
  /** Finished and running jobs, oldest first. */
  readonly #outcomes = new Map<string, Promise<ChallengeAttempt>>()

  constructor(runJob = (job: ChallengeJob) => runChallengeJob(job, runInSlices), cachedMax = CACHED_OUTCOMES_MAX) {
    this.#runJob = runJob
    this.#cachedMax = cachedMax
  }

  /** Returns the outcome of a setting if it is known or being computed. */
  find(challenge: Challenge, setting: ChallengeSetting): Promise<ChallengeAttempt> | undefined {
    return this.#outcomes.get(keyOf(challenge, setting))
  }

  /** Resolves to the outcome of a result of `parseSetting`. After a rejection, the next call tries again. */
  run(challenge: Challenge, setting: ChallengeSetting): Promise<ChallengeAttempt> {
    const key = keyOf(challenge, setting)
    const known = this.#outcomes.get(key)
    if (known !== undefined) return known
    const outcome = this.#runJob({ missionId: challenge.mission.id, setting })
    outcome.catch(() => this.#outcomes.delete(key))
    this.#outcomes.set(key, outcome)
    const [oldest] = this.#outcomes.size > this.#cachedMax ? this.#outcomes.keys() : []
    if (oldest !== undefined) this.#outcomes.delete(oldest)
    return outcome
  }
}
