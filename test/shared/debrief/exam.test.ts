import { expect, test } from 'vitest'
import { shuffleAnswers } from '#shared/debrief/exam.ts'

test('shuffling moves the right answer to every place, and keeps track of it', () => {
  const exam = { question: '', answers: ['a', 'b', 'c'], rightIndex: 1, reason: '' }
  const shuffled = Array.from({ length: 20 }, (_, seed) => shuffleAnswers(exam, seed))
  expect(new Set(shuffled.map(({ rightIndex }) => rightIndex))).toEqual(new Set([0, 1, 2]))
  expect(new Set(shuffled.map(({ answers, rightIndex }) => answers[rightIndex]))).toEqual(new Set(['b']))
})
