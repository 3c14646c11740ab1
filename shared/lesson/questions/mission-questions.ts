import type { CorrectAnswer } from '../../classroom/questions/question.ts'
import type { Mission } from '../../sim/model/mission.ts'

/**
 * Correct answers by mission id, in the order of `missionQuestions`. An entry is null if the answer depends on the
 * round. They are separate from the missions' text because every student's page loads that.
 */
export interface MissionAnswers {
  readonly [mission: string]: readonly (CorrectAnswer | null)[]
}

/** A question that is ready to be put to a class. */
export interface PreparedQuestion {
  text: string
  options: readonly string[]
  correctAnswer?: CorrectAnswer
}

/**
 * Returns a mission's runbook questions, followed by its debrief questions, with any correct answers from `answers`.
 */
export function missionQuestions(
  { id, lesson }: Pick<Mission, 'id' | 'lesson'>,
  answers: MissionAnswers,
): PreparedQuestion[] {
  return [...lesson.runbook, ...lesson.questions]
    .flatMap(({ question, answers: options = [] }) => (question === undefined ? [] : [{ text: question, options }]))
    .map((question, index) => {
      const correctAnswer = answers[id]?.[index] ?? null
      return correctAnswer === null ? question : { ...question, correctAnswer }
    })
}
