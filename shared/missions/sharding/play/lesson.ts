// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/sharding'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 15_000 },
    { ...runbook[2], atMs: 140_000, faultType: 'crash' },
    { ...runbook[3], atMs: 205_000 },
  ],
  questions: [
    { ...questions[0], facts: 'busiest' },
    { ...questions[1], facts: 'p95' },
    { ...questions[2], facts: 'no-old-owner' },
    { ...questions[3], facts: 'hops' },
  ],
})
