import { describe, expect, test } from 'vitest'
import {
  answerWithoutSeat,
  openQuestion,
  closeQuestion,
  setCorrectAnswer,
  voteAgain,
} from '#shared/classroom/questions/questions.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { adviseAfterVote } from '#shared/lesson/questions/advice.ts'
import { missionAnswers } from '#shared/lesson/questions/answers.ts'
import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import { missions, firstMission } from '#shared/missions/index.ts'
import { EXPLANATION_LENGTH_MAX } from '#shared/wire/question.ts'
import { textsIn } from '#text/lesson/answers'

function unwrap(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return change.record
}
const rejectionOf = (change: ClassChange): string | null => (change.ok ? null : change.reason.code)

describe('a question with a correct answer', () => {
  const question = { n: 1, text: 'Who leads?', options: ['A', 'B'] }
  const correctAnswer = { option: 1, why: 'It has the lease.' }
  const students = ['ann', 'bob'].map(id => ({ id, name: id, tokenHash: '' }))
  const withQuestion = unwrap(openQuestion({ ...createClassRecord(firstMission, 'Class'), students }, question))

  test('requires the correct answer to be an option, and to be set before disclosure', () => {
    const wrong = { option: 2, why: '' }
    expect(rejectionOf(openQuestion(createClassRecord(firstMission, 'Class'), { ...question, right: wrong }))).toBe(
      'invalid-correct-answer',
    )
    expect(rejectionOf(setCorrectAnswer(withQuestion, wrong))).toBe('invalid-correct-answer')
    expect(rejectionOf(closeQuestion(withQuestion, 'answer'))).toBe('correct-answer-required')
  })

  test('never hides what was disclosed, but needs a new disclosure after the answer is cleared', () => {
    const disclosed = unwrap(closeQuestion(unwrap(setCorrectAnswer(withQuestion, correctAnswer)), 'answer'))
    expect(unwrap(closeQuestion(disclosed, 'nothing'))).toBe(disclosed)
    expect(unwrap(setCorrectAnswer(unwrap(setCorrectAnswer(disclosed, null)), correctAnswer)).question?.shows).toBe(
      'votes',
    )
    expect(rejectionOf(voteAgain(disclosed, {}))).toBe('answer-already-shown')
  })

  test('allows one second vote, which starts empty and rejects late answers to the first', () => {
    const answer = { option: 0, confidence: 75 }
    const second = unwrap(
      voteAgain(unwrap(closeQuestion(unwrap(answerWithoutSeat(withQuestion, 'ann', 1, answer)))), {}),
    )
    expect(second.question).toEqual({ ...question, n: 2, open: true, answers: {}, first: { ann: answer } })
    expect(second.questions).toBe(2)
    expect(rejectionOf(answerWithoutSeat(second, 'bob', 1, answer))).toBe('question-closed')
    expect(rejectionOf(voteAgain(second, {}))).toBe('already-voted-twice')
  })

  test.each([
    [0, 0, 1, undefined],
    [29, 71, 1, 'explain'],
    [30, 70, 1, 'talk'],
    [70, 30, 1, 'talk'],
    [71, 29, 1, 'show'],
    [70, 30, 2, 'explain'],
    [71, 29, 2, 'show'],
  ])('with %i correct and %i wrong answers in vote %i, the advice is %s', (good, bad, vote, next) => {
    const tally = [bad, good].map(count => ({ count, confidence: null }))
    expect(
      adviseAfterVote({ tally, correctAnswer, firstVote: vote === 1 ? null : { tally, ownAnswer: null } })?.next,
    ).toBe(next)
  })
})

test.each(Object.keys(missionAnswers))('%s has matching correct answers for its questions', id => {
  const mission = missions[id]!
  const questions = missionQuestions(mission)
  expect(questions.filter(({ correctAnswer }) => correctAnswer)).toHaveLength(Object.keys(missionAnswers[id]!).length)
  // Options and debrief questions are matched by index. The snapshot shows the effect of reordering them.
  return expect(
    questions
      .map(({ text, options, correctAnswer }) => `${text}\n  ${correctAnswer ? options[correctAnswer.option] : '-'}\n`)
      .join(''),
  ).toMatchFileSnapshot(`./right-answers/${id}.txt`)
})

test.each(['en', 'es'])('the explanations of correct answers in %s are within the length limit', language => {
  const explanations = Object.values(textsIn(language)).flatMap(byQuestion => Object.values<string>(byQuestion))
  expect(explanations.filter(({ length }) => length > EXPLANATION_LENGTH_MAX)).toEqual([])
})
