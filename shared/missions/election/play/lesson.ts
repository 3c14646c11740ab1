// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/election'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 40_000, faultType: 'partition', targets: ['leader', 'leaders-minority'] },
    { ...runbook[2], atMs: 110_000, afterHealMs: 0 },
    { ...runbook[3], atMs: 145_000, faultType: 'power-cut' },
    { ...runbook[4], atMs: 215_000, faultType: 'pause', targets: ['leader'] },
    { ...runbook[5], atMs: 245_000, afterHealMs: 0 },
  ],
  questions: [
    { ...questions[0], facts: 'two-believe' },
    { ...questions[1], facts: 'one-vote' },
    { ...questions[2], facts: 'leaderless' },
    { ...questions[3], facts: 'no-stale-serve' },
  ],
})
