// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/truetime'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'external-consistency' },
    { ...questions[1], facts: 'snapshot-read' },
    { ...questions[2], facts: 'write-time' },
  ],
})
