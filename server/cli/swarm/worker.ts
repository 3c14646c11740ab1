// The entry point of a worker thread, which runs or shrinks rounds for the pool.

import { parentPort, workerData } from 'node:worker_threads'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missionOf } from '#shared/recording/replay.ts'
import { shrink } from '#shared/shrink/shrink.ts'
import type { JobResults, PoolWorkerData, WorkerReply, WorkerJob } from './jobs.ts'
import { runAndSummarize } from './tally.ts'

const { interrupts } = workerData as PoolWorkerData // set by worker-pool.ts, which alone starts this file

function runJob(job: WorkerJob): JobResults[WorkerJob['kind']] {
  const { plan } = job
  const mission = missionOf(job)
  if (job.kind === 'play')
    return Array.from({ length: job.seeds }, (_, n) => runAndSummarize(mission, { ...plan, seed: plan.seed + n }))
  const { settings, inputs } = playHeadlessRound(mission, plan, () => {})
  const before = Atomics.load(interrupts, 0)
  return shrink(mission, { seed: plan.seed, settings, inputs }, job.failure, {
    runsMax: job.runsMax,
    shouldStop: () => Atomics.load(interrupts, 0) > before,
  })
}

parentPort?.on('message', (job: WorkerJob) => {
  let reply: WorkerReply
  try {
    reply = { ok: true, result: runJob(job) }
  } catch (error) {
    reply = { ok: false, error: error instanceof Error ? error.message : String(error) }
  }
  parentPort?.postMessage(reply)
})
