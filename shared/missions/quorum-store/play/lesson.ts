// The table of a cue, and what the questions of the debrief are about.

import type { LessonPlan } from '../../kit/define-mission.ts'

/**
 * A table for the instructor's runbook: the median and the 99th percentile of read latency, and then of write latency,
 * in seconds. It covers each R and W with R + W = N + 1, for five correct bots without faults.
 * `test/shared/missions/quorum-store/latency.integration.test.ts` repeats the measurement.
 */
const LATENCY_BY_QUORUM_SIZES: readonly (readonly [quorums: string, ...seconds: string[]])[] = [
  ['1, 5', '7', '10', '7', '10'],
  ['2, 4', '10', '13', '10', '13'],
  ['3, 3', '5', '12', '10', '13'],
  ['4, 2', '6', '11', '10', '13'],
  ['5, 1', '7', '10', '7', '11'],
]

export const lesson: LessonPlan = {
  questionFacts: ['linearizable', 'quorum-before-ack', 'read-time', 'no-lost-write'],
  cueRows: { healed: LATENCY_BY_QUORUM_SIZES },
}
