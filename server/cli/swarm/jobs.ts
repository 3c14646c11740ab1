import type { Failure } from '#shared/shrink/failure.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { ShrinkResult } from '#shared/shrink/shrink.ts'
import type { RunSummary } from './tally.ts'

/** A job for a worker: run `seeds` consecutive seeds starting at the plan's, or shrink the plan's round. */
export type Job =
  | { kind: 'play'; missionId: string; plan: HeadlessOptions; seeds: number }
  | { kind: 'shrink'; missionId: string; plan: HeadlessOptions; failure: Failure; runsMax: number }
export interface JobResults {
  play: RunSummary[]
  shrink: ShrinkResult | null
}
/** A worker's reply. `error` is the message of an error that the job threw; the worker remains usable. */
export type WorkerReply = { ok: true; result: JobResults[Job['kind']] } | { ok: false; error: string }

/** The `workerData` of a worker. `interrupts` is a counter in shared memory that each stop request increments. */
export interface PoolWorkerData {
  interrupts: Int32Array
}
