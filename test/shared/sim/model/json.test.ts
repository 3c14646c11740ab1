import fc from 'fast-check'
import { expect, test } from 'vitest'
import { cloneJson } from '#shared/sim/model/json.ts'

const text = (value: unknown): string | undefined => JSON.stringify(value)

test("a copy is what JSON's own text gives back, and shares nothing", () => {
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), value => {
      const copy = cloneJson(value)
      expect(text(copy)).toBe(text(value))
      expect(copy).toEqual(JSON.parse(text(value) ?? 'null'))
      expect(typeof value === 'object' && value !== null && copy === value).toBe(false)
    }),
    { seed: 1, numRuns: 5_000 },
  )
  const nested = { log: [{ stamp: [1, 2] }] }
  const copy = cloneJson(nested)
  copy.log[0]?.stamp.push(3)
  expect(nested).toEqual({ log: [{ stamp: [1, 2] }] })
})

test('what JSON drops or changes is dropped or changed', () => {
  const odd = { gone: undefined, list: [undefined, -0], zero: -0 }
  expect(Object.keys(cloneJson(odd))).toEqual(['list', 'zero'])
  expect(cloneJson(odd)).toStrictEqual(JSON.parse(text(odd) ?? ''))
  expect(cloneJson(undefined)).toBeUndefined()
})

test('an operation may be called __proto__', () => {
  const named = JSON.parse('{"__proto__":{"polluted":true},"constructor":1}') as object
  const copy = cloneJson(named)
  expect([text(copy), Object.getPrototypeOf(copy) === Object.prototype, 'polluted' in copy]).toEqual([
    text(named),
    true,
    false,
  ])
})
