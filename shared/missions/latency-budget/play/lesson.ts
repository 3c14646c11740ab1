// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/latency-budget'
import type { LessonPlan } from '../../kit/define-mission.ts'
import { POLICY_RESULTS } from '../metrics.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 10_000, faultType: 'slow-node' },
    { ...runbook[2], atMs: 100_000, faultType: 'latency' },
    { ...runbook[3], atMs: 200_000, faultType: 'loss' },
    { ...runbook[4], atMs: 260_000, table: { ...runbook[4].table, rows: POLICY_RESULTS } },
  ],
  questions: [
    { ...questions[0], facts: 'p99' },
    { ...questions[1], facts: 'asks' },
    { ...questions[2], facts: 'short-line' },
    { ...questions[3], facts: 'bounded-wait' },
    { ...questions[4], facts: 'whole-means-whole' },
  ],
})
