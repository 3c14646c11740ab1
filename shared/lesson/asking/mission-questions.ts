import type { RightAnswer } from '../../classroom/asking/question.ts'
import type { Scenario } from '../../sim/model/scenario.ts'

/**
 * Right answers of the missions' questions, by mission: one for each question of `questionsOf`, in its order; null for
 * one whose answer depends on the round. They do not stand in the missions' words, which every student's page loads.
 */
export interface MissionAnswers {
  readonly [mission: string]: readonly (RightAnswer | null)[]
}

/** A question as it is put to a class. */
export interface ReadyQuestion {
  text: string
  options: readonly string[]
  right?: RightAnswer
}

/** What a mission asks: in its runbook, then after the round. A mission that is not in `answers` has no right ones. */
export function questionsOf({ id, lesson }: Pick<Scenario, 'id' | 'lesson'>, answers: MissionAnswers): ReadyQuestion[] {
  return [...lesson.runbook, ...lesson.questions]
    .flatMap(({ ask, answers: options = [] }) => (ask === undefined ? [] : [{ text: ask, options }]))
    .map((question, at) => {
      const right = answers[id]?.[at] ?? null
      return right === null ? question : { ...question, right }
    })
}
