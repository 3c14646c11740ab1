// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/quorum-store'
import type { LessonPlan } from '../../kit/define-mission.ts'
import { LATENCY_BY_QUORUM_SIZES } from '../metrics.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 55_000, faultType: 'partition' },
    { ...runbook[2], atMs: 120_000, faultType: 'latency' },
    { ...runbook[3], atMs: 195_000, faultType: 'power-cut' },
    { ...runbook[4], atMs: 240_000, table: { ...runbook[4].table, rows: LATENCY_BY_QUORUM_SIZES } },
  ],
  questions: [
    { ...questions[0], facts: 'linearizable' },
    { ...questions[1], facts: 'quorum-before-ack' },
    { ...questions[2], facts: 'read-time' },
    { ...questions[3], facts: 'no-lost-write' },
  ],
})
