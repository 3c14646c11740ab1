import { describe, expect, test } from 'vitest'
import { latenessAt } from '#shared/lesson/homework/result.ts'

describe('work that is due at 100 ms', () => {
  test.each([
    ['is in time at that very moment', 'student', 100, 100, 999, { is: 'in-time' }],
    ['is late whatever time its student states', 'student', 101, 101, 0, { is: 'late', byMs: 1 }],
    ['is changed late if it first came in time', 'student', 100, 105, 105, { is: 'changed-late', byMs: 5 }],
    ['is only said to be in time if it was imported later', 'instructor', 200, 200, 100, { is: 'said-in-time' }],
    ['is late by the time that an imported code states', 'instructor', 200, 200, 105, { is: 'late', byMs: 5 }],
    ['is never later than its import', 'instructor', 200, 200, 999, { is: 'late', byMs: 100 }],
  ] as const)('%s', (_, by, firstAtMs, atMs, createdAtMs, lateness) => {
    expect(latenessAt(100, { by, firstAtMs, atMs }, createdAtMs)).toEqual(lateness)
  })
})
