// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/exactly-once'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 1_000, faultType: 'duplicate' },
    { ...runbook[1], atMs: 8_000, faultType: 'one-way' },
    { ...runbook[2], atMs: 24_000, faultType: 'loss' },
    { ...runbook[3], atMs: 100_000, faultType: 'hold' },
    { ...runbook[4], atMs: 185_000, faultType: 'one-way' },
    { ...runbook[5], atMs: 196_000, faultType: 'crash' },
    { ...runbook[6], atMs: 245_000, faultType: 'one-way', targets: ['any-till'] },
  ],
  questions: [
    { ...questions[0], facts: 'no-lost-payment' },
    { ...questions[1], facts: 'no-double-charge' },
    { ...questions[2], facts: 'charges' },
    { ...questions[3], facts: 'no-double-charge' },
    { ...questions[4], facts: 'no-double-charge' },
  ],
})
