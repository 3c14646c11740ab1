// The clients of `heartbeat`, and what they complain about. The clients of the stages are in adversary.ts.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { DEADLINE_MS } from './state.ts'
import type { HeartbeatTypes } from './state.ts'

/** More than the largest number of clients, so that job numbers are unique. */
const JOB_NUMBER_STEP = 100

/** Returns a client's `n`-th job. */
export const jobOf = (client: number, n: number) => ({ kind: 'run', job: n * JOB_NUMBER_STEP + client }) as const

/** A client complains if its job ran twice, was stuck or never finished. These are costs, and violate nothing. */
function findAnomaly(history: readonly FinishedRequest<HeartbeatTypes>[]): Anomaly<HeartbeatTypes> | null {
  const harmed = history.at(-1)
  if (harmed === undefined) return null
  const cost = { invariant: null, harmed, evidence: [] }
  const waitedMs = harmed.endedMs - harmed.startedMs
  if (harmed.reply === null) return waitedMs < DEADLINE_MS ? null : { ...cost, code: 'gaveUp', values: { waitedMs } }
  const { alsoRanAt: worker, hadTimedOut, stuckAt } = harmed.reply
  if (stuckAt !== undefined) return { ...cost, code: 'stuck', values: { worker: stuckAt, waitedMs } }
  if (worker === undefined) return null
  return hadTimedOut === true
    ? { ...cost, code: 'timeoutErred', values: { worker } }
    : { ...cost, code: 'ranTwice', values: { worker, waitedMs } }
}

/** At each node, a job arrives about every 6 s. At L0 students also forward and answer them, so fewer arrive. */
export const workload: MissionWorkload<HeartbeatTypes> = {
  clientCount: (nodes, level) => (level === 'L0' ? 2 : 6) * nodes,
  thinkTimeMs: () => [2_000, 14_000],
  firstRequestMs: () => [1_000, 35_000],
  deadlineMs: DEADLINE_MS,
  detectsCrashes: true,
  operation: jobOf,
  findAnomaly,
  guarantee: { name: 'at-least-once execution', invariants: ['at-least-once'] },
}
