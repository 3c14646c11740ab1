import { expect, test } from 'vitest'
import { examOfRound } from '#shared/review/debrief/exam.ts'
import { STAGES } from '#shared/sim/model/types.ts'

const exams = ['x', 'y', 'z'].map(question => ({ question, answers: ['a', 'b', 'c'], reason: '' }))

test('shuffling moves the right answer to every place, and keeps track of it', () => {
  const shuffled = Array.from({ length: 20 }, (_, seed) => examOfRound(exams, seed))
  expect(new Set(shuffled.map(({ rightIndex }) => rightIndex))).toEqual(new Set([0, 1, 2]))
  expect(new Set(shuffled.map(({ answers, rightIndex }) => answers[rightIndex]))).toEqual(new Set(['a']))
})

test.each([
  ['seeds', [7, 8, 9].map(seed => examOfRound(exams, seed))],
  ['stages', STAGES.map(stage => examOfRound(exams, 7, stage))],
  ['seeds and stages', STAGES.map((stage, index) => examOfRound(exams, 7 + index, stage))],
])('three consecutive %s bring three questions', (_name, asked) => {
  expect(new Set(asked.map(({ question }) => question)).size).toBe(3)
})
