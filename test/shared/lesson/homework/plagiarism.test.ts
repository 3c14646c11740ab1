import { expect, test } from 'vitest'
import { findSimilarAttempts } from '#shared/lesson/homework/plagiarism.ts'
import type { HomeworkMove } from '#shared/lesson/homework/play.ts'
import { partial } from '../../../helpers/partial.ts'

const movesAt = (timesMs: number[]) => timesMs.map(atMs => ({ atMs, action: { kind: 'any' } }))

test.each([
  ['half of its times with a longer one', true, [1, 2, 3, 7, 8, 9]],
  ['less than half of its times', false, [1, 2, 7, 8, 9]],
  ['a single time', false, [1, 7]],
])('an attempt that shares %s is taken for a copy: %s', (_, isCopy, timesMs) => {
  const attempts = [[1, 2, 3, 4, 5, 6, 10, 11], timesMs].map(movesAt)
  expect(findSimilarAttempts(new Map(attempts.entries())).get(0)).toEqual(isCopy ? [1] : [])
})

test('names only a few of many copies', () => {
  const moves = [1, 2, 3].map(atMs => partial<HomeworkMove>({ atMs }))
  const similar = findSimilarAttempts(new Map(Array.from({ length: 100 }, (_, n) => [n, moves])))
  expect(new Set([...similar.values()].map(({ length }) => length))).toEqual(new Set([10]))
})
