// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/heartbeat'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'mistake-time' },
    { ...questions[1], facts: 'detection' },
    { ...questions[2], facts: 'accuracy' },
    { ...questions[3], facts: 'suspicion-earned' },
  ],
})
