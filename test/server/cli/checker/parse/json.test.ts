import { describe, expect, test } from 'vitest'
import fc from 'fast-check'
import { parseHistory } from '#server/cli/checker/parse/index.ts'
import type { ParseHistoryResult, HistoryParseOptions } from '#server/cli/checker/parse/index.ts'
import { parseJsonStrict } from '#server/cli/checker/parse/json-text.ts'
import { HistoryParseError } from '#server/cli/checker/parse/scanner.ts'
import { propertyRuns } from '../../../../helpers/sample-sizes.ts'

const defaultOptions: HistoryParseOptions = { model: null, init: undefined, keyed: false, nil: 'unknown' }
const read = (text: string, options: Partial<HistoryParseOptions> = {}): ParseHistoryResult =>
  parseHistory(text, { ...defaultOptions, ...options })
/** Returns the line and message of the parse error, or `read` if the text is valid. */
const errorOf = (
  text: string,
  options: Partial<HistoryParseOptions> = {},
): [line: number | null, error: string] | 'read' => {
  const result = read(text, options)
  return result.ok ? 'read' : [result.line, result.error]
}

const validOp = { id: 0, client: 0, f: 'read', status: 'ok', call: 0, ret: 1, result: null }
/** Formats a history file whose first operation is on line 3. */
const file = (ops: readonly (object | string)[], model: object = { type: 'register', init: null }): string =>
  `{"format":"history/1",\n"model":${JSON.stringify(model)},"ops":[\n${ops.map(item => (typeof item === 'string' ? item : JSON.stringify(item))).join(',\n')}\n]}\n`

test('sorts operations by call and fills in defaults', () => {
  const result = read(
    file([
      { ...validOp, id: 7, client: 1, call: 5, ret: 9, callTime: 5_999_999 },
      { id: 3, client: 2, f: 'write', arg: { a: [1] }, status: 'info', call: 2, ret: null },
    ]),
  )
  expect(result).toMatchObject({
    ok: true,
    notes: [],
    history: {
      model: { type: 'register', init: null },
      operations: [
        {
          id: 3,
          client: 2,
          f: 'write',
          key: null,
          arg: { a: [1] },
          status: 'info',
          call: 2,
          ret: null,
          result: undefined,
        },
        {
          id: 7,
          client: 1,
          f: 'read',
          key: null,
          arg: null,
          status: 'ok',
          call: 5,
          ret: 9,
          result: null,
          atMs: [5, null],
        },
      ],
    },
  })
  if (!result.ok) return
  expect([result.lineOf(7), result.lineOf(3), result.lineOf(4)]).toEqual([3, 4, null])
})

test("options override the file's model and state, and the file's state applies only to its model", () => {
  const text = file([validOp], { type: 'register', init: 5 })
  expect(read(text, { model: 'cas-register' })).toMatchObject({
    history: { model: { type: 'cas-register', init: null } },
    notes: [
      'Checked with the model cas-register; the file says register.',
      'The initial state was assumed to be null; use --init to change it.',
    ],
  })
  expect(read(text, { init: '0' })).toMatchObject({ history: { model: { type: 'register', init: 0 } } })
  expect(read(text)).toMatchObject({ history: { model: { init: 5 } }, notes: [] })
  expect(read(file([validOp], { type: 'register' }))).toMatchObject({
    history: { model: { init: null } },
    notes: ['The initial state was assumed to be null; use --init to change it.'],
  })
})

test('allows a client to continue after an indeterminate operation', () => {
  expect(
    errorOf(
      file([
        { ...validOp, status: 'info', ret: null, result: undefined },
        { ...validOp, id: 1, call: 4, ret: 5 },
      ]),
    ),
  ).toBe('read')
})

describe('reports errors with the line, the expected input and the actual input', () => {
  test.each<[what: string, text: string, line: number | null, error: RegExp]>([
    ['nothing', '', null, /^expected a history, found nothing\.$/],
    ['blanks', ' \n\n', null, /found nothing/],
    ['what is no text', '\u0000\u0001\u0002', null, /binary data/],
    ['bytes that are not UTF-8', '{"format\ufffd', null, /UTF-8/],
    ['prose', '\n\nHello', 3, /expected \{, \[ or \(.*found Hello/],
    ['an empty object', '{}', 1, /expected "format": "history\/1", found nothing/],
    ['an array', '[\n {"a": 1}]', 1, /expected an object of format history\/1/],
    ['another format', '{"format":"history/2"}', 1, /found "history\/2"/],
    ['no model', '{"format":"history/1","ops":[]}', 1, /expected "model"/],
    ['no operations', '{"format":"history/1","model":{"type":"register"}}', 1, /expected "ops"/],
    ['an unknown model', file([], { type: 'stack' }), 2, /expected a model, one of register, .*; found "stack"/],
    ['a model by the name of a method', file([], { type: 'constructor' }), 2, /found "constructor"/],
    [
      'a state that is none',
      file([], { type: 'counter', init: 'x' }),
      2,
      /does not fit the model counter: .*; found "x"/,
    ],
    ['a cut off file', file([validOp, validOp]).slice(0, -20), 4, /found the end/],
    ['a number that is none', file(['{"id":NaN}']), 3, /expected a JSON value, found NaN/],
    ['a number with a zero in front', file(['{"id":01}']), 3, /found 01/],
    [
      'a number that would lose digits',
      file([{ ...validOp, f: 'write' }, '{"id":1,"client":0,"f":"write","arg":12345678901234567890}']),
      4,
      /12345678901234567890 has more digits than a number keeps/,
    ],
    ['a fraction that would lose digits', file(['{"id":0.123456789012345678}']), 3, /more digits than a number keeps/],
    ['a number beyond all', file(['{"id":1e999}']), 3, /1e999 is too large/],
    ['a name twice', file(['{"id":0,"client":0,"id":1}']), 3, /the name "id" appears twice/],
    ['a comma too many', file([validOp, '']), 5, /expected a JSON value, found ]/],
    ['no comma', '{"format":"history/1" "ops":[]}', 1, /expected a comma or a closing brace, found "/],
    ['an end of line in a text', '{"format":"his\ntory/1"}', 1, /no control character/],
    ['an unknown escape', String.raw`{"format":"\q"}`, 1, /after a backslash, found q/],
    ['something after the end', `${file([])}\n{}`, 6, /nothing after the JSON value/],
    ['an operation that is none', file([validOp, '7']), 2, /number 2 of "ops"/],
    [
      'a misspelt field',
      file([validOp, { ...validOp, id: 1, resutl: 5 }]),
      4,
      /operation 1: expected only id, client.*found "resutl"/,
    ],
    [
      'no id',
      file([{ ...validOp, id: undefined }]),
      3,
      /number 1 of "ops": expected "id" to be a whole number from 0, found nothing/,
    ],
    [
      'a negative client',
      file([{ ...validOp, client: -1 }]),
      3,
      /operation 0: expected "client" to be a whole number from 0, found -1/,
    ],
    ['an f that is no text', file([{ ...validOp, f: 3 }]), 3, /expected "f"/],
    [
      'a key that is no text',
      file([{ ...validOp, key: 3 }]),
      3,
      /expected "key" to be a string, null or absent, found 3/,
    ],
    ['an unknown status', file([{ ...validOp, status: 'lost' }]), 3, /"ok", "fail" or "info", found "lost"/],
    ['half a position', file([{ ...validOp, call: 0.5 }]), 3, /expected "call"/],
    [
      'an answer before its call',
      file([validOp, { ...validOp, id: 1, call: 9, ret: 4 }]),
      4,
      /operation 1: expected "ret" to be no earlier than its call at 9, found 4/,
    ],
    [
      'ok without an answer',
      file([{ ...validOp, ret: null }]),
      3,
      /expected "ret" to be a whole number, since its status is ok, found null/,
    ],
    ['fail without an answer', file([{ ...validOp, status: 'fail', ret: null }]), 3, /since its status is fail/],
    [
      'info with an answer',
      file([{ ...validOp, status: 'info' }]),
      3,
      /expected "ret" to be null, since its status is info, found 1/,
    ],
    ['a time that is none', file([{ ...validOp, callTime: '1' }]), 3, /expected "callTime" to be a number of ns/],
    [
      'an id twice',
      file([validOp, { ...validOp, client: 1, call: 2, ret: 3 }]),
      4,
      /expected every id once, found 0 twice/,
    ],
    [
      'a write without its value',
      file([{ ...validOp, f: 'write' }]),
      3,
      /expected "arg" to be the value written, null for a delete/,
    ],
    [
      'two at a time by one client',
      file([
        { ...validOp, ret: 5 },
        { ...validOp, id: 1, call: 3, ret: 6 },
      ]),
      4,
      /client 0 calls operation 1 at 3, before its operation 0 is answered at 5: expected one at a time/,
    ],
    [
      'an operation of another model',
      file([{ ...validOp, f: 'pop' }]),
      3,
      /operation 0 does not fit the model register: f must be .*; found f "pop"/,
    ],
    ['far too deep', `${'['.repeat(200_000)}{"`, 1, /at most 100 levels of nesting/],
  ])('%s', (_, text, line, error) => {
    const result = errorOf(text)
    expect(result).toEqual([line, expect.stringMatching(error)])
    expect(result[1]).toMatch(/\.$/)
  })

  test('keeps error messages short and free of control and formatting characters', () => {
    const result = errorOf(file([{ ...validOp, f: `\u001b[2J\u202e${'x'.repeat(100_000)}` }]))
    expect(result[1]).not.toMatch(/[\p{Cc}\p{Cf}]/u)
    expect(result[1]?.length).toBeLessThan(500)
  })
})

describe('strict JSON parser', () => {
  const valueOf = (text: string): unknown => parseJsonStrict(text, new Set()).value

  /** Like `JSON.parse`, but converts -0 to 0. */
  const parse = (text: string): unknown => JSON.parse(text, (_, value: unknown) => (value === 0 ? 0 : value))

  test('agrees with JSON.parse on valid JSON', () => {
    fc.assert(
      fc.property(
        fc.oneof(fc.jsonValue({ maxDepth: 3 }), fc.string({ unit: 'binary' })),
        fc.nat(4),
        (value, indent) => {
          const text = JSON.stringify(
            value,
            (_, item: unknown) => (Number.isInteger(item) && !Number.isSafeInteger(item) ? 0.5 : item),
            indent,
          )
          expect(valueOf(text)).toEqual(parse(text))
        },
      ),
      propertyRuns({ test: 100, soak: 1_000 }),
    )
  })

  test('parses corrupted text as JSON.parse does, or throws a parse error', () => {
    const fragments = fc.constantFrom(...'{}[]",:\\ \n0123456789-+.eEtrufalsn\u0000\ud800', '"a":', '\\u00')
    fc.assert(
      fc.property(fc.jsonValue(), fc.nat(), fc.nat(3), fragments, (value, where, deleteCount, inserted) => {
        const text = JSON.stringify(value)
        const offset = where % (text.length + 1)
        const damaged = text.slice(0, offset) + inserted + text.slice(offset + deleteCount)
        let mine: unknown = 'refused'
        let theirs: unknown = 'refused'
        try {
          mine = valueOf(damaged)
        } catch (error) {
          if (!(error instanceof HistoryParseError)) throw error
        }
        try {
          theirs = parse(damaged)
        } catch {
          /* refused */
        }
        // Unlike `JSON.parse`, this parser rejects duplicate names and numbers that lose digits.
        expect(mine === 'refused' && theirs !== 'refused' ? theirs : mine).toEqual(theirs)
      }),
      propertyRuns({ test: 500, soak: 10_000 }),
    )
  })

  test('treats "__proto__" as an ordinary name', () =>
    expect(Object.keys(valueOf('{"__proto__":1}') as object)).toEqual(['__proto__']))

  test('parses a string of nine million characters and an array of 500,001 numbers', { tags: 'slow' }, () => {
    const long = 'x'.repeat(9_000_000)
    expect(valueOf(JSON.stringify(long)) === long).toBe(true)
    expect(valueOf(`[${'1,'.repeat(500_000)}1]`)).toHaveLength(500_001)
  })
})
