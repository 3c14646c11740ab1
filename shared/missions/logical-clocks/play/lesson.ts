// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/logical-clocks'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'right-answer' },
    { ...questions[1], facts: 'clock-condition' },
    { ...questions[2], facts: 'causal-delivery' },
    { ...questions[3], facts: 'settled' },
  ],
})
