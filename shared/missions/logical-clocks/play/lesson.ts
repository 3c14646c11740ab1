// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/logical-clocks'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 55_000, faultType: 'loss' },
    { ...runbook[2], atMs: 135_000, faultType: 'partition' },
    { ...runbook[3], atMs: 185_000, afterHealMs: 0 },
    { ...runbook[4], atMs: 250_000 },
  ],
  questions: [
    { ...questions[0], facts: 'right-answer' },
    { ...questions[1], facts: 'clock-condition' },
    { ...questions[2], facts: 'causal-delivery' },
    { ...questions[3], facts: 'settled' },
  ],
})
