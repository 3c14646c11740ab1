// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/truetime'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 35_000, faultType: 'one-way', targets: ['A', 'student'] },
    { ...runbook[2], atMs: 215_000, faultType: 'partition', targets: ['bot-only'] },
  ],
  questions: [
    { ...questions[0], facts: 'external-consistency' },
    { ...questions[1], facts: 'snapshot-read' },
    { ...questions[2], facts: 'write-time' },
  ],
})
