// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/replicated-log'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'cut-off' },
    { ...questions[1], facts: 'leader-completeness' },
    { ...questions[2], facts: 'no-lost-commit' },
    { ...questions[3], facts: 'linearizable' },
  ],
})
