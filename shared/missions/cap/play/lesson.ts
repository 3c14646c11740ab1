// What the questions of the debrief are about.

import type { LessonText } from '#text/missions/cap'
import type { LessonPlan } from '../../kit/define-mission.ts'

export const createLesson = ({ cues, questions }: LessonText): LessonPlan => ({
  cues,
  questions: [
    { ...questions[0], facts: 'unpaid' },
    { ...questions[1], facts: 'fresh-or-marked' },
    { ...questions[2], facts: 'marked' },
    { ...questions[3], facts: 'chat-open' },
    { ...questions[4], facts: 'no-overdraft' },
    { ...questions[5], facts: 'reply-after-parent' },
  ],
})
