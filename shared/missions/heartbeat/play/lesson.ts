// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/heartbeat'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 51_000, faultType: 'crash' },
    { ...runbook[2], atMs: 101_000, faultType: 'pause' },
    { ...runbook[3], atMs: 131_000, faultType: 'partition' },
    { ...runbook[4], atMs: 282_000, afterHealMs: 0 },
  ],
  questions: [
    { ...questions[0], facts: 'mistake-time' },
    { ...questions[1], facts: 'detection' },
    { ...questions[2], facts: 'accuracy' },
    { ...questions[3], facts: 'suspicion-earned' },
  ],
})
