import type { CorrectAnswer } from '../../classroom/questions/question.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { missionAnswers } from './answers.ts'

/** A question that is ready to be put to a class. */
export interface PreparedQuestion {
  text: string
  options: readonly string[]
  correctAnswer?: CorrectAnswer
}

/** Returns the questions of a mission's cues, followed by its debrief questions, with any correct answers. */
export function missionQuestions({ id, lesson }: Pick<Mission, 'id' | 'lesson'>): PreparedQuestion[] {
  const ofDebrief = lesson.questions.map((question, index) => [`debrief${index + 1}`, question] as const)
  return [...Object.entries(lesson.cues), ...ofDebrief].flatMap(([key, { question, answers: options = [] }]) => {
    const correctAnswer = missionAnswers[id]?.[key]
    return question === undefined ? [] : [{ text: question, options, ...(correctAnswer && { correctAnswer }) }]
  })
}
