// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/paxos'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'adopt-highest' },
    { ...questions[1], facts: 'chosen-before-said' },
    { ...questions[2], facts: 'agreement' },
    { ...questions[3], facts: 'tries' },
  ],
})
