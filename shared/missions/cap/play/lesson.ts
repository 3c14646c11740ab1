// When the instructor's cues are due, and what the questions of the debrief are about.

import type { LessonText } from '#text/missions/cap'
import type { LessonPlan } from '../../kit/define-mission.ts'

/** The selectors with which a partition separates a group of nodes, and not a single one. */
const GROUP_SELECTORS = ['half', 'students-minority', 'students-majority']

export const createLesson = ({ runbook, questions }: LessonText): LessonPlan => ({
  runbook: [
    { ...runbook[0], atMs: 0 },
    { ...runbook[1], atMs: 12_000, faultType: 'partition', targets: GROUP_SELECTORS },
    { ...runbook[2], atMs: 85_000, afterHealMs: 3_000 },
    { ...runbook[3], atMs: 145_000, faultType: 'partition', targets: ['any', 'student', 'students-peer'] },
    { ...runbook[4], atMs: 220_000, faultType: 'partition', targets: GROUP_SELECTORS },
  ],
  questions: [
    { ...questions[0], facts: 'unpaid' },
    { ...questions[1], facts: 'fresh-or-marked' },
    { ...questions[2], facts: 'marked' },
    { ...questions[3], facts: 'chat-open' },
    { ...questions[4], facts: 'no-overdraft' },
    { ...questions[5], facts: 'reply-after-parent' },
  ],
})
