// An instructor's own lesson starts small, and grows by a round or a question at a time.

import { LESSON_FORMAT } from '../../classroom/lesson/plan.ts'
import type { LessonPlan, LessonStep, QuestionCue, RoundCue } from '../../classroom/lesson/plan.ts'
import { RESULT_PARTS } from '../../classroom/lesson/slides.ts'
import { ROUND_MINUTES_DEFAULT } from '../../classroom/round-length.ts'

/** The `ready` of a lesson that derives from no built-in one. */
export const OWN_LESSON = 'own'

const JOIN_MINUTES = 3
const BRIEFING_MINUTES = 1
const DEBRIEF_MINUTES = 6
const QUESTION_MINUTES = 3

/** Returns the step of a round, which includes its briefing, and the step of its debrief. */
export const stepsOfRound = (round: RoundCue): LessonStep[] => [
  { kind: 'play', minutes: round.minutes + BRIEFING_MINUTES, cues: [round] },
  { kind: 'debrief', minutes: DEBRIEF_MINUTES, cues: RESULT_PARTS.map(part => ({ kind: 'result', part })) },
]

export const stepOfQuestion = (question: QuestionCue): LessonStep => ({
  kind: 'discuss',
  minutes: QUESTION_MINUTES,
  cues: [question],
})

/** Returns a lesson with no step but Join. */
export const emptyLesson = (missionId: string): LessonPlan => ({
  format: LESSON_FORMAT,
  ready: OWN_LESSON,
  mission: { missionId },
  steps: [{ kind: 'orient', minutes: JOIN_MINUTES, cues: [{ kind: 'code' }] }],
})

/** Returns a lesson of 15 minutes: Join, a round and its debrief. */
export const newLesson = (missionId: string): LessonPlan =>
  appendRound(emptyLesson(missionId), { kind: 'round', minutes: ROUND_MINUTES_DEFAULT })

/** Adds steps before those that close the lesson. The result may exceed the limits that `parseLessonPlan` checks. */
function appendSteps(plan: LessonPlan, added: readonly LessonStep[]): LessonPlan {
  const index = plan.steps.findLastIndex(({ kind }) => kind !== 'close' && kind !== 'slack') + 1
  return { ...plan, steps: plan.steps.toSpliced(index, 0, ...added) }
}

/** Adds a round and its debrief before the lesson's ending. */
export const appendRound = (plan: LessonPlan, round: RoundCue): LessonPlan => appendSteps(plan, stepsOfRound(round))

/** Adds a step with a question before the lesson's ending. */
export const appendQuestion = (plan: LessonPlan, question: QuestionCue): LessonPlan =>
  appendSteps(plan, [stepOfQuestion(question)])
