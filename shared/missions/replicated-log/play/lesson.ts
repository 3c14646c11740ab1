// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/replicated-log'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 30_000 },
    { ...runbook[2], atMs: 64_000, faultType: 'partition', targets: ['leader', 'leaders-minority'] },
    { ...runbook[3], atMs: 118_000, afterHealMs: 9_000 },
    { ...runbook[4], atMs: 155_000 },
    { ...runbook[5], atMs: 175_000, faultType: 'partition', targets: ['any-other'] },
    { ...runbook[6], atMs: 234_000, faultType: 'power-cut' },
  ],
  questions: [
    { ...questions[0], facts: 'cut-off' },
    { ...questions[1], facts: 'leader-completeness' },
    { ...questions[2], facts: 'no-lost-commit' },
    { ...questions[3], facts: 'linearizable' },
  ],
})
