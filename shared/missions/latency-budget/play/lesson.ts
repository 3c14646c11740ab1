// The table of a cue, and what the questions of the debrief are about.

import type { LessonPlan } from '../../kit/define-mission.ts'

/**
 * The results of five policies over 30 minutes at L3, for the runbook. The columns are the hedging delay (s), the queue
 * limit, the p99 (s), GETs per page and complete pages per minute. A test checks them against the simulation.
 */
export const POLICY_RESULTS: readonly (readonly string[])[] = [
  ['40', '12', '60', '3', '22'],
  ['20', '12', '31', '3.4', '24'],
  ['8', '6', '23', '4.4', '29'],
  ['8', '1', '60', '5.3', '21'],
  ['2', '6', '60', '11.9', '23'],
]

export const lesson: LessonPlan = {
  questionFacts: ['p99', 'asks', 'short-line', 'bounded-wait', 'whole-means-whole'],
  cueRows: { policies: POLICY_RESULTS },
}
