import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { csvDialectFor, formatRow } from '#shared/export/csv-dialect.ts'
import { toChunks, terminalSafeJson } from '#shared/export/format.ts'
import { toEdn } from '#shared/export/edn.ts'
import { readCsv } from './csv-reader.ts'
import { readEdn } from './edn-reader.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'

describe('a CSV row', () => {
  const hostile = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom(
      '=1+1',
      '+1',
      '-1',
      '@SUM(A1)',
      '\uff1d1+1',
      ' \uff20SUM(A1)',
      '\t=1',
      '\r=1',
      ' =1',
      '\u00a0=1',
      'a,b',
      '"',
      '""',
      '\n',
      'a\r\nb',
      ' ',
      '\u001b[2J',
      '\u009b2J',
      '\u0000',
    ),
    fc.tuple(fc.constantFrom('=', '+', '-', '@', '\t', '\r', ' '), fc.string()).map(pair => pair.join('')),
  )
  test('keeps any text on one row and never starts a cell with a formula', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.oneof(hostile, fc.integer(), fc.constant(null)), { minLength: 1, maxLength: 5 }),
        cells => {
          const row = formatRow(cells, csvDialectFor('en'))
          expect(row).not.toMatch(/[\p{Cc}\u2028\u2029]/u)
          const [parsed] = readCsv(`${row}\r\n`)
          expect(parsed).toHaveLength(cells.length)
          const wrong = cells.filter((cell, index) =>
            typeof cell === 'string'
              ? /^\s*[=+\-@\uff1d\uff0b\uff0d\uff20]/.test(parsed?.[index] ?? '=')
              : parsed?.[index] !== (cell === null ? '' : String(cell)),
          )
          expect(wrong).toEqual([])
        },
      ),
      propertyRuns({ test: 2_000, soak: 20_000 }),
    )
  })
  test("escapes a formula after the other locale's separator", () =>
    expect(formatRow(['Ada;=1+1'], csvDialectFor('en'))).toBe(`"Ada;'=1+1"`))
  test('leaves harmless text unchanged', () =>
    expect(formatRow(['A sends to B.', 'a,b', 'say "x"', "C's timer", -5, null], csvDialectFor('en'))).toBe(
      'A sends to B.,"a,b","say ""x""",C\'s timer,-5,',
    ))
  test.each([
    ['es-ES', '-1,5;v1.2;"a;b"'],
    ['de', '-1,5;v1.2;"a;b"'],
    ['de-CH', '-1.5;v1.2;"a;b"'],
    ['es-MX', '-1.5,v1.2,"a;b"'],
  ])('in %s formats a row as %s', (locale, row) =>
    expect(formatRow([-1.5, 'v1.2', 'a;b'], csvDialectFor(locale))).toBe(row),
  )
  test('the test reader rejects malformed CSV', () => expect(() => readCsv('a,"b\r\n')).toThrow('no cell'))
})

test('JSON and EDN round-trip any text without emitting control characters', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue({ maxDepth: 3, stringUnit: 'binary' }), hostileText()), value => {
      const json = JSON.parse(JSON.stringify(value)) as Parameters<typeof toEdn>[0]
      expect(terminalSafeJson(json)).not.toMatch(/[\p{Cc}\u2028\u2029]/u)
      expect(JSON.parse(terminalSafeJson(json))).toEqual(json)
      const text = toEdn(json)
      expect(text).not.toMatch(/[\p{Cc}\u2028\u2029]/u)
      expect(asJson(readEdn(text))).toEqual(json)
    }),
    propertyRuns({ test: 2_000, soak: 20_000 }),
  )
})

function hostileText(): fc.Arbitrary<string> {
  return fc
    .array(fc.constantFrom('\u0000', '\u001b', '\u007f', '\u009b', '\u2028', '"', '\\', ':a', '{', ';', '#_', 'x'))
    .map(parts => parts.join(''))
}

/** Converts parsed EDN back to the JSON from which it was written. */
function asJson(value: ReturnType<typeof readEdn>): unknown {
  if (Array.isArray(value)) return value.map(asJson)
  return value instanceof Map
    ? Object.fromEntries([...value].map(([key, item]) => [JSON.parse(key) as string, asJson(item)]))
    : value
}

test('chunks concatenate to the original lines and are bounded in size', () => {
  const lines = Array.from({ length: 20_000 }, (_, n) => `line ${n}`)
  const parts = [...toChunks(lines)]
  expect(parts.join('')).toBe(`${lines.join('\n')}\n`)
  expect(parts.length).toBeGreaterThan(2)
  expect(Math.max(...parts.map(part => part.length))).toBeLessThan(70_000)
  expect([...toChunks([])]).toEqual([])
})
