// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/exactly-once'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'no-lost-payment' },
    { ...questions[1], facts: 'no-double-charge' },
    { ...questions[2], facts: 'charges' },
    { ...questions[3], facts: 'no-double-charge' },
    { ...questions[4], facts: 'no-double-charge' },
  ],
})
