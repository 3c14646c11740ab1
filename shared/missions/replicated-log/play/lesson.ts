// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/replicated-log'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 28_000, faultType: 'loss' },
    { ...runbook[2], atMs: 64_000, faultType: 'partition' },
    { ...runbook[3], atMs: 118_000 },
    { ...runbook[4], atMs: 140_000, faultType: 'reorder' },
    { ...runbook[5], atMs: 175_000, faultType: 'partition' },
    { ...runbook[6], atMs: 234_000, faultType: 'power-cut' },
  ],
  questions: [
    { ...questions[0], facts: 'cut-off' },
    { ...questions[1], facts: 'leader-completeness' },
    { ...questions[2], facts: 'no-lost-commit' },
    { ...questions[3], facts: 'linearizable' },
  ],
})
