import type { CorrectAnswer } from '../../classroom/questions/question.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { missionAnswers } from './answers.ts'

/** A question that is ready to be put to a class. */
export interface PreparedQuestion {
  text: string
  options: readonly string[]
  correctAnswer?: CorrectAnswer
}

/** Returns a mission's runbook questions, followed by its debrief questions, with any correct answers. */
export function missionQuestions({ id, lesson }: Pick<Mission, 'id' | 'lesson'>): PreparedQuestion[] {
  return [...lesson.runbook, ...lesson.questions]
    .flatMap(({ question, answers: options = [] }) => (question === undefined ? [] : [{ text: question, options }]))
    .map((question, index) => {
      const correctAnswer = missionAnswers[id]?.[index] ?? null
      return correctAnswer === null ? question : { ...question, correctAnswer }
    })
}
