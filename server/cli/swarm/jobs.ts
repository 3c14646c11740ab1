import type { Failure } from '#shared/shrink/failure.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { ShrinkResult } from '#shared/shrink/shrink.ts'
import type { RunSummary } from './tally.ts'

/**
 * A job for a worker thread: run `seeds` consecutive seeds starting at `plan.seed`, or shrink the failing round that
 * `plan` describes to a minimal one. `plan` holds the options of a run; it is not a fault plan.
 */
export type WorkerJob =
  | { kind: 'play'; missionId: string; plan: HeadlessOptions; seeds: number }
  | { kind: 'shrink'; missionId: string; plan: HeadlessOptions; failure: Failure; runsMax: number }
export interface JobResults {
  play: RunSummary[]
  shrink: ShrinkResult | null
}
/** A worker's reply. `error` is the message of an error that the job threw; the worker remains usable. */
export type WorkerReply = { ok: true; result: JobResults[WorkerJob['kind']] } | { ok: false; error: string }

/** The `workerData` of a worker. `interrupts` is a counter in shared memory that each stop request increments. */
export interface PoolWorkerData {
  interrupts: Int32Array
}
