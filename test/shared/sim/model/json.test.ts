import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { cloneJson } from '#shared/util/json.ts'

const text = (value: unknown): string | undefined => JSON.stringify(value)

test('a clone equals a JSON round trip and shares nothing with the original', { tags: 'slow' }, async () => {
  await fc.assert(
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

test('drops undefined and normalises -0 as JSON does', () => {
  const odd = { gone: undefined, list: [undefined, -0], zero: -0 }
  expect(Object.keys(cloneJson(odd))).toEqual(['list', 'zero'])
  expect(cloneJson(odd)).toStrictEqual(JSON.parse(text(odd) ?? ''))
  expect(cloneJson(undefined)).toBeUndefined()
})

test('copies a key named __proto__ without changing the prototype', () => {
  const named = JSON.parse('{"__proto__":{"polluted":true},"constructor":1}') as object
  const copy = cloneJson(named)
  expect([text(copy), Object.getPrototypeOf(copy) === Object.prototype, 'polluted' in copy]).toEqual([
    text(named),
    true,
    false,
  ])
})
