import { describe, expect, test } from 'vitest'
import {
  answerOutsideRound,
  openQuestion,
  closeQuestion,
  setCorrectAnswer,
  voteAgain,
} from '#shared/classroom/asking/questions.ts'
import { newClass } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { adviseAfterVote } from '#shared/lesson/asking/advice.ts'
import { answers as english } from '#shared/lesson/asking/answers-en.ts'
import { answers as spanish } from '#shared/lesson/asking/answers-es.ts'
import { missionQuestions } from '#shared/lesson/asking/mission-questions.ts'
import { scenarios } from '#shared/missions/index.ts'
import { EXPLANATION_LENGTH_MAX } from '#shared/wire/question.ts'

function must(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason)
  return change.record
}
const refusal = (change: ClassChange): string | null => (change.ok ? null : change.reason)

describe('a question with a correct answer', () => {
  const question = { n: 1, text: 'Who leads?', options: ['A', 'B'] }
  const right = { option: 1, why: 'It has the lease.' }
  const withQuestion = must(openQuestion(newClass('Class'), question))

  test('requires the correct answer to be an option, and to be set before disclosure', () => {
    const wrong = { option: 2, why: '' }
    expect(refusal(openQuestion(newClass('Class'), { ...question, right: wrong }))).toMatch(/one of the answers/)
    expect(refusal(setCorrectAnswer(withQuestion, wrong))).toMatch(/one of the answers/)
    expect(refusal(closeQuestion(withQuestion, 'answer'))).toBe('Mark the right answer first.')
  })

  test('never hides what was disclosed, but needs a new disclosure after the answer is cleared', () => {
    const shown = must(closeQuestion(must(setCorrectAnswer(withQuestion, right)), 'answer'))
    expect(must(closeQuestion(shown, 'nothing'))).toBe(shown)
    expect(must(setCorrectAnswer(must(setCorrectAnswer(shown, null)), right)).question?.shows).toBe('votes')
    expect(refusal(voteAgain(shown, {}))).toMatch(/has seen the answer/)
  })

  test('allows one second vote, which starts empty and rejects late answers to the first', () => {
    const answer = { option: 0, confidence: 75 }
    const second = must(voteAgain(must(closeQuestion(must(answerOutsideRound(withQuestion, 'ann', 1, answer)))), {}))
    expect(second.question).toEqual({ ...question, n: 2, open: true, answers: {}, first: { ann: answer } })
    expect(second.questions).toBe(2)
    expect(refusal(answerOutsideRound(second, 'bob', 1, answer))).toBe('This question is closed.')
    expect(refusal(voteAgain(second, {}))).toMatch(/voted twice/)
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
      adviseAfterVote({ tally, correctAnswer: right, firstVote: vote === 1 ? null : { tally, ownAnswer: null } })?.next,
    ).toBe(next)
  })
})

test.each(Object.keys(english))('%s has matching correct answers for its questions in both languages', id => {
  const mission = scenarios[id]!
  const questions = missionQuestions(mission, english)
  expect(english[id]).toHaveLength(questions.length)
  expect(spanish[id]!.map(one => one?.option)).toEqual(english[id]!.map(one => one?.option))
  for (const one of [...english[id]!, ...spanish[id]!])
    expect(one?.why.length ?? 0).toBeLessThanOrEqual(EXPLANATION_LENGTH_MAX)
  // Answers are matched by index. The snapshot shows the effect of reordering questions or options.
  return expect(
    questions
      .map(({ text, options, correctAnswer: right }) => `${text}\n  ${right ? options[right.option] : '-'}\n`)
      .join(''),
  ).toMatchFileSnapshot(`./right-answers/${id}.txt`)
})
