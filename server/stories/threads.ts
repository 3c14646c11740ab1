// The worker threads that build stories. They are apart from `ReplayPool`, because a class must not wait for homework
// checks, and because their catalogues are in a pseudo-language. An idle thread does not keep the process alive.

import { availableParallelism } from 'node:os'
import { Piscina } from 'piscina'
import type { StoryJob, StoryJobResult } from './jobs.ts'

const HEAP_MB_MAX = 512
/** A thread that was started with a round is still there when it ends. */
const IDLE_THREAD_MS = 15 * 60_000

let pool: Piscina<StoryJob, StoryJobResult> | null = null

/** Runs jobs in the order of arrival. Rejects if one throws, or exceeds its time or memory. */
export function runInStoryThread(job: StoryJob): Promise<StoryJobResult> {
  pool ??= new Piscina({
    filename: new URL('./story-worker.ts', import.meta.url).href,
    minThreads: 0,
    maxThreads: availableParallelism() > 2 ? 2 : 1,
    idleTimeout: IDLE_THREAD_MS,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
    execArgv: [],
    recordTiming: false,
  })
  return pool.run(job)
}
