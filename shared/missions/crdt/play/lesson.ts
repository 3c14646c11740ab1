// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/crdt'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 9_000, faultType: 'partition' },
    { ...runbook[2], atMs: 48_000, afterHealMs: -3_000 },
    { ...runbook[3], atMs: 112_000, faultType: 'partition' },
  ],
  questions: [
    { ...questions[0], facts: 'add-wins' },
    { ...questions[1], facts: 'convergence' },
    { ...questions[2], facts: 'read-your-writes' },
  ],
})
