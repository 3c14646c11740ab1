// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/crdt'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'add-wins' },
    { ...questions[1], facts: 'convergence' },
    { ...questions[2], facts: 'read-your-writes' },
  ],
})
