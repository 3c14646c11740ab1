// The table of a cue, and what the questions of the debrief are about.

import type { LessonPlan } from '../../kit/define-mission.ts'

/** Each row has a number of traitors, and the generals and rounds of messages that it takes without signatures. */
const COST_BY_TRAITORS = [
  ['1', '4', '2'],
  ['2', '7', '3'],
  ['f', '3f + 1', 'f + 1'],
]

export const lesson: LessonPlan = {
  questionFacts: ['agreement', 'validity', 'termination'],
  cueRows: { partition: COST_BY_TRAITORS },
}
