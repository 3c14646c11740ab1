import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ddmin } from '#server/cli/shrink/ddmin.ts'
import { propertyRuns } from '../../../helpers/sample-sizes.ts'

const isSubsequence = (subset: readonly number[], list: readonly number[]): boolean => {
  let index = 0
  for (const item of list) if (item === subset[index]) index++
  return index === subset.length
}
const numbers = (length: number): number[] => Array.from({ length }, (_, n) => n)

/** A list fails if it contains all items of any one of several sets, so the minimum depends on the search order. */
const lists = fc.integer({ min: 1, max: 40 }).chain(length =>
  fc.record({
    length: fc.constant(length),
    needs: fc.array(fc.uniqueArray(fc.integer({ min: 0, max: length - 1 }), { maxLength: 6 }), {
      minLength: 1,
      maxLength: 4,
    }),
  }),
)

describe('delta debugging', () => {
  test('returns a failing, 1-minimal subsequence', async () => {
    await fc.assert(
      fc.property(lists, ({ length, needs }) => {
        const fails = (subset: readonly number[]): boolean =>
          needs.some(need => need.every(item => subset.includes(item)))
        const minimal = ddmin(numbers(length), fails)
        expect(fails(minimal)).toBe(true)
        expect(isSubsequence(minimal, numbers(length))).toBe(true)
        for (let index = 0; index < minimal.length; index++) expect(fails(minimal.toSpliced(index, 1))).toBe(false)
      }),
      propertyRuns({ test: 500, soak: 5_000 }),
    )
  })

  test('returns a failing, 1-minimal list for a non-monotonic test', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 24 }), fc.integer(), (length, salt) => {
        const fails = (subset: readonly number[]): boolean =>
          subset.length === length ||
          subset.reduce((hash, item) => (hash * 31 + item) % 1_009, Math.abs(salt) % 1_009) % 5 === 0
        const minimal = ddmin(numbers(length), fails)
        expect(fails(minimal)).toBe(true)
        for (let index = 0; index < minimal.length; index++) expect(fails(minimal.toSpliced(index, 1))).toBe(false)
      }),
      propertyRuns({ test: 500, soak: 5_000 }),
    )
  })

  test('runs at most n^2 + 3n + 1 tests', async () => {
    await fc.assert(
      fc.property(lists, ({ length, needs }) => {
        let calls = 0
        ddmin(numbers(length), subset => {
          calls++
          return needs.some(need => need.every(item => subset.includes(item)))
        })
        expect(calls).toBeLessThanOrEqual(length * length + 3 * length + 1)
      }),
      propertyRuns({ test: 500, soak: 5_000 }),
    )
  })

  test('finds one item in a thousand with fewer than 40 tests', () => {
    let calls = 0
    expect(
      ddmin(numbers(1_000), subset => {
        calls++
        return subset.includes(617)
      }),
    ).toEqual([617])
    expect(calls).toBeLessThan(40)
  })

  test('returns the list unchanged if no sublist fails', () =>
    expect(ddmin(numbers(9), () => false)).toEqual(numbers(9)))
})
