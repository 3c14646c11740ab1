// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/byzantine'
import type { LessonPlan } from '../../kit/define-mission.ts'

/** Each row has a number of traitors, and the generals and rounds of messages that it takes without signatures. */
const COST_BY_TRAITORS = [
  ['1', '4', '2'],
  ['2', '7', '3'],
  ['f', '3f + 1', 'f + 1'],
]

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 80_000, faultType: 'duplicate' },
    { ...runbook[2], atMs: 160_000 },
    { ...runbook[3], atMs: 240_000, table: { ...runbook[3].table, rows: COST_BY_TRAITORS } },
  ],
  questions: [
    { ...questions[0], facts: 'agreement' },
    { ...questions[1], facts: 'validity' },
    { ...questions[2], facts: 'termination' },
  ],
})
