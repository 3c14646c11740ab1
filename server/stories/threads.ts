// The worker threads that build stories and run challenges. They are apart from `ReplayPool`, because a class must not
// wait for homework checks, and because their catalogues are in a pseudo-language. They run jobs in the order of
// arrival. An idle thread does not keep the process alive.

import { availableParallelism } from 'node:os'
import { Piscina } from 'piscina'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'
import type { ChallengeJob } from '../class/challenge-job.ts'
import type { StoryJob, StoryJobResult } from './jobs.ts'

const HEAP_MB_MAX = 512
/** A thread that was started with a round is still there when it ends. */
const IDLE_THREAD_MS = 15 * 60_000

let pool: Piscina | null = null

function workers(): Piscina {
  pool ??= new Piscina({
    filename: new URL('./story-worker.ts', import.meta.url).href,
    minThreads: 0,
    maxThreads: availableParallelism() > 2 ? 2 : 1,
    idleTimeout: IDLE_THREAD_MS,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
    execArgv: [],
    recordTiming: false,
  })
  return pool
}

/** Rejects if the job throws, or exceeds its time or memory. */
export const runInStoryThread = (job: StoryJob): Promise<StoryJobResult> => workers().run(job)

/** Rejects if the job throws, or exceeds its time or memory. */
export const runChallengeInThread = (job: ChallengeJob): Promise<ChallengeAttempt> =>
  workers().run({ kind: 'challenge', ...job })
