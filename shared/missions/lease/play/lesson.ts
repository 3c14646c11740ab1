// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/lease'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0, faultType: 'duplicate' },
    { ...runbook[1], atMs: 1_000, faultType: 'latency' },
    { ...runbook[2], atMs: 20_000, faultType: 'pause' },
    { ...runbook[3], atMs: 100_000, faultType: 'latency' },
    { ...runbook[4], atMs: 170_000, faultType: 'pause' },
  ],
  questions: [
    { ...questions[0], facts: 'lease-kept' },
    { ...questions[1], facts: 'fencing-monotonic' },
    { ...questions[2], facts: 'no-lost-update' },
    { ...questions[3], facts: 'one-holder' },
  ],
})
