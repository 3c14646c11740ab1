// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/paxos'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 30_000 },
    { ...runbook[2], atMs: 110_000, faultType: 'partition' },
    { ...runbook[3], atMs: 175_000, faultType: 'power-cut' },
    { ...runbook[4], atMs: 215_000 },
  ],
  questions: [
    { ...questions[0], facts: 'adopt-highest' },
    { ...questions[1], facts: 'chosen-before-said' },
    { ...questions[2], facts: 'agreement' },
    { ...questions[3], facts: 'tries' },
  ],
})
