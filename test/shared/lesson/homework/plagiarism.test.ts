import { expect, test } from 'vitest'
import { findCopiedAttempts } from '#shared/lesson/homework/plagiarism.ts'

test('flags the attempts that share a seed, under each name', () => {
  const copies = findCopiedAttempts(new Map(Object.entries({ ana: 7, ben: 8, cleo: 7 })))
  expect(Object.fromEntries(copies)).toEqual({ ana: ['cleo'], ben: [], cleo: ['ana'] })
})

test('names only a few of many copies', () => {
  const copies = findCopiedAttempts(new Map(Array.from({ length: 100 }, (_, n) => [n, 7])))
  expect(new Set([...copies.values()].map(({ length }) => length))).toEqual(new Set([10]))
})
