// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/sharding'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'busiest' },
    { ...questions[1], facts: 'p95' },
    { ...questions[2], facts: 'no-old-owner' },
    { ...questions[3], facts: 'hops' },
  ],
})
