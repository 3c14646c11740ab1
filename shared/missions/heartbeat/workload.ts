// The clients of `heartbeat`.

import type { Workload } from '../../sim/model/mission.ts'
import { DEADLINE_MS } from './state.ts'
import type { HeartbeatTypes } from './state.ts'

/** More than the largest number of clients, so that job numbers are unique. */
const JOB_NUMBER_STEP = 100

/** At each node, a job arrives about every 6 s. At L0 students also forward and answer them, so fewer arrive. */
export const workload: Workload<HeartbeatTypes> = {
  clientCount: (nodes, level) => (level === 'L0' ? 2 : 6) * nodes,
  thinkTimeMs: () => [2_000, 14_000],
  firstRequestMs: () => [1_000, 35_000],
  deadlineMs: DEADLINE_MS,
  operation: (client, n) => ({ kind: 'run', job: n * JOB_NUMBER_STEP + client }),
  guarantee: { name: 'at-least-once execution', invariants: ['at-least-once'] },
}
