// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/lease'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'lease-kept' },
    { ...questions[1], facts: 'fencing-monotonic' },
    { ...questions[2], facts: 'no-lost-update' },
    { ...questions[3], facts: 'one-holder' },
  ],
})
