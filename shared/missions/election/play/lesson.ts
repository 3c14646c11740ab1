// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/election'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'two-believe' },
    { ...questions[1], facts: 'one-vote' },
    { ...questions[2], facts: 'leaderless' },
    { ...questions[3], facts: 'no-stale-serve' },
    { ...questions[4], facts: 'no-stale-serve' },
  ],
})
