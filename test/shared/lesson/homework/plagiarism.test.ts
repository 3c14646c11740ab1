import { expect, test } from 'vitest'
import { findSimilarAttempts } from '#shared/lesson/homework/plagiarism.ts'

const movesAt = (timesMs: number[]) => timesMs.map(atMs => ({ atMs, action: { kind: 'any' } }))

test.each([
  ['half of its times with a longer one', true, [1, 2, 3, 7, 8, 9]],
  ['less than half of its times', false, [1, 2, 7, 8, 9]],
  ['a single time', false, [1, 7]],
])('an attempt that shares %s is taken for a copy: %s', (_, isCopy, timesMs) => {
  const attempts = [[1, 2, 3, 4, 5, 6, 10, 11], timesMs].map(movesAt)
  expect(findSimilarAttempts(new Map(attempts.entries())).get(0)).toEqual(isCopy ? [1] : [])
})
