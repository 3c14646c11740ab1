import { execFileSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import fc from 'fast-check'
import { ednLiteral } from '#shared/consistency/json.ts'
import { ednToJson, formatEdn } from '#server/cli/checker/parse/edn-json.ts'
import { parseEdn } from '#server/cli/checker/parse/edn.ts'
import type { Edn } from '#server/cli/checker/parse/edn-json.ts'
import { HistoryParseError } from '#server/cli/checker/parse/scanner.ts'
import { propertyRuns } from '../../../../helpers/sample-sizes.ts'

/** Parses EDN text and converts each value to JSON. */
const jsonOf = (text: string): unknown[] => parseEdn(text).map(({ value }) => ednToJson(value))
/** Returns the parse error's message, or `read` if the text is valid. */
function parseErrorOf(text: string): string {
  try {
    parseEdn(text)
  } catch (error) {
    if (error instanceof HistoryParseError) return error.message
    throw error
  }
  return 'read'
}

test.each<[text: string, value: unknown]>([
  ['nil', null],
  ['true', true],
  ['false', false],
  ['0', 0],
  ['-0', 0],
  ['+7', 7],
  ['-42', -42],
  ['42N', 42],
  ['0x1F', 31],
  ['9007199254740991', 9007199254740991],
  ['9007199254740993', ednLiteral('9007199254740993')],
  ['-9007199254740993N', ednLiteral('-9007199254740993')],
  ['1.5', 1.5],
  ['-2.5e-3', -0.0025],
  ['1.0', ednLiteral('1.0')],
  ['+1e3', ednLiteral('1000.0')],
  ['1000.0', ednLiteral('1000.0')],
  ['-0.0', ednLiteral('0.0')],
  ['1.50M', ednLiteral('1.50M')],
  ['3M', ednLiteral('3M')],
  ['2/3', ednLiteral('2/3')],
  ['##NaN', ednLiteral('##NaN')],
  ['"a\\n\\"\\\\\\u00e9\\101"', 'a\n"\\éA'],
  ['"two\nlines"', 'two\nlines'],
  ['""', ''],
  [':key', ednLiteral(':key')],
  [':a.b/c-d*', ednLiteral(':a.b/c-d*')],
  ['sym', ednLiteral('sym')],
  ['-', ednLiteral('-')],
  ['nil?', ednLiteral('nil?')],
  ['\\a', ednLiteral('\\a')],
  ['\\newline', ednLiteral('\\\n')],
  ['\\u00e9', ednLiteral('\\é')],
  ['\\(', ednLiteral('\\(')],
  ['\\"', ednLiteral('\\"')],
  ['\\😀', ednLiteral('\\😀')],
  ['[1 2,3]', [1, 2, 3]],
  ['(1 (2))', [1, [2]]],
  ['[]', []],
  ['{}', {}],
  ['{:a 1 "b" (2) 3 4}', ednLiteral('{"b" [2], 3 4, :a 1}')],
  ['{"b" :c}', { b: ednLiteral(':c') }],
  ['{"#edn" ":c"}', ednLiteral('{"#edn" ":c"}')],
  ['#{2 1}', ednLiteral('#{1 2}')],
  ['#inst "2026-01-01"', ednLiteral('#inst "2026-01-01"')],
  ['#a #b 1', ednLiteral('#a #b 1')],
  ['#user.Point{:x 1}', ednLiteral('#user.Point {:x 1}')],
  ['#_ 1 2', 2],
  ['[1 #_ 2 3]', [1, 3]],
  ['#_ #_ 1 2 3', 3],
  ['[#_{:a [}] ; not this }\n4]'.replace('[}]', '[]}'), [4]],
  ['; only this\n5', 5],
  ['\ufeff1', 1],
  ['":a"', ':a'],
  ['"#1.0"', '#1.0'],
  ['"\\\\a"', '\\a'],
  ['"\'s"', "'s"],
  ['{"__proto__" 1}', JSON.parse('{"__proto__":1}') as unknown],
])('parses %s', (text, value) => expect(jsonOf(text)).toEqual([value]))

test('returns each top-level value with its character offset', () => {
  expect(parseEdn('1 ; one\n [2]\n\n:c').map(({ offset }) => offset)).toEqual([0, 9, 14])
  expect(parseEdn(' ; nothing\n#_ 1')).toEqual([])
})

test("conversion to JSON preserves Clojure's equality", () => {
  const texts = [
    'nil',
    '"nil"',
    'x',
    '"x"',
    ':x',
    '":x"',
    '\\x',
    '"\\\\x"',
    '1',
    '"1"',
    '1.0',
    '"#1.0"',
    '1M',
    '"#1M"',
    '[1]',
    '#{1}',
    '{1 2}',
    '{"1" 2}',
    '{"#1" 2}',
    '#a 1',
    '9007199254740992',
    '9007199254740993',
    '0.1',
    '"\'x"',
    '{"#set" ["1"]}',
  ]
  expect(new Set(texts.map(text => JSON.stringify(jsonOf(text)[0]))).size).toBe(texts.length)
  for (const [a, b] of [
    ['[1 2]', '(1, 2)'],
    ['{:a 1 :b 2}', '{:b 2 :a 1}'],
    ['#{1 2}', '#{2 1}'],
    ['10', '10N'],
    ['1.5', '1.50'],
    ['#{{:a 1 :b 2}}', '#{{:b 2 :a 1}}'],
  ] as const) {
    expect(JSON.stringify(jsonOf(a))).toBe(JSON.stringify(jsonOf(b)))
  }
})

test.each<[text: string, error: RegExp]>([
  ['[1 2', /expected \] at the end of this vector, found the end/],
  ['{:a', /expected } at the end of this map/],
  ['(', /this list/],
  ['#{1', /this set/],
  ['[1 }', /expected a value or \], found }/],
  [']', /expected a value, found \]/],
  ['{:a 1 :b}', /a value for each key/],
  ['{:a 1 :a 2}', /:a appears twice/],
  ['{"a" 1 "a" 2}', /"a" appears twice/],
  ['"abc', /closing quote/],
  ['"\\q"', /after a backslash, found q/],
  ['"\\u12"', /four hexadecimal digits/],
  ['\\', /a character after the backslash/],
  ['\\abc', /found abc/],
  ['1x', /expected a number, found 1x/],
  ['01', /found 01/],
  ['1/0', /found 1\/0/],
  ['1.2.3', /found 1.2.3/],
  ['--', /^read$/],
  ['-1-', /found -1-/],
  [':', /a name after the colon/],
  ['@a', /an EDN value, found @a/],
  ['^{:a 1} b', /an EDN value/],
  ['#', /an EDN value/],
  ['#"regex"', /an EDN value/],
  ['#_', /a value to discard/],
  ['[#_]', /a value to discard/],
  ['#a', /a value after the tag #a/],
  ['[#a]', /after the tag/],
])('rejects %s', (text, error) => expect(parseErrorOf(text)).toMatch(error))

describe('hostile input', () => {
  test.each(['[', '(', '{', '#{', '#_', '#a ', '{1 '])(
    'rejects %s nested 100,000 times without overflowing the stack',
    text => expect(parseErrorOf(text.repeat(100_000))).toMatch(/at most 100 levels of nesting/),
  )
  test('parses long tokens when V8 has stopped optimising patterns, as it does in a large process', () => {
    const script = `import { parseEdn } from '#server/cli/checker/parse/edn.ts'
      const long = 'x'.repeat(10_000_000)
      process.stdout.write(String(parseEdn('"' + long + '"' + ' '.repeat(long.length) + long).length))`
    const options = ['--no-regexp-optimization', '--import=./scripts/register-ts.js', '--input-type=module']
    expect(execFileSync(process.execPath, [...options, '-e', script], { encoding: 'utf8' })).toBe('2')
  })

  test('parses ten million characters of strings, comments, whitespace and keywords', () => {
    const size = 10_000_000
    expect(parseEdn(`"${'x'.repeat(size / 2)}" ${' '.repeat(size / 4)}:${'k'.repeat(size / 4)}`)).toHaveLength(2)
    expect(parseEdn(`${';;\n'.repeat(100_000)} 1`)).toHaveLength(1)
  })
  test('rejects a character named like an Object method', () =>
    expect(parseErrorOf('\\constructor')).toMatch(/found constructor/))
})

/** Arbitrary atoms, as the parser returns them. */
const atoms: fc.Arbitrary<Edn> = fc.oneof(
  fc.constantFrom(null, true, false),
  fc.maxSafeInteger(),
  fc.string({ unit: 'binary' }),
  fc
    .tuple(fc.constantFrom('keyword' as const, 'symbol' as const), fc.stringMatching(/^[a-z][a-z0-9*+!_?<>=.-]{0,8}$/))
    .filter(([, text]) => !['nil', 'true', 'false'].includes(text))
    .map(([kind, text]) => ({ kind, text })),
  fc
    .string({ unit: 'grapheme', minLength: 1, maxLength: 1 })
    .filter(text => [...text].length === 1 && /[^\s\p{Cs}]/u.test(text))
    .map(text => ({ kind: 'char' as const, text })),
  fc
    .constantFrom('1.0', '1.5M', '2/3', '##Inf', '123456789012345678901234567890', '-2.5e-7')
    .map(text => ({ kind: 'number' as const, text })),
)
const values: fc.Arbitrary<Edn> = fc.letrec<{ value: Edn }>(tie => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    atoms,
    fc
      .tuple(
        fc.constantFrom('list' as const, 'vector' as const, 'set' as const),
        fc.array(tie('value'), { maxLength: 4 }),
      )
      .map(([kind, items]) => ({ kind, items, at: 0 })),
    fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 4 }).map(entries => ({
      kind: 'map' as const,
      at: 0,
      entries: entries.filter(([key], n) => entries.findIndex(([other]) => formatEdn(other) === formatEdn(key)) === n),
    })),
    tie('value').map(value => ({ kind: 'tagged' as const, tag: 'my/tag', value, at: 0 })),
  ),
})).value

/** Prints a value with whitespace, comments or discarded values between its parts. `n` selects the separator. */
function printWithNoise(value: Edn, n: number): string {
  const between = [' ', ',', '\n', ' ; a comment ]}\n', ' #_ {:gone [1 2]} ', ' #_#_ 1 "2" '][n % 6] ?? ' '
  const all = (items: readonly Edn[]): string =>
    items.map((item, index) => printWithNoise(item, n + index + 1)).join(between)
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? JSON.stringify(value) : formatEdn(value)
  switch (value.kind) {
    case 'list':
      return `(${all(value.items)})`
    case 'vector':
      return `[${between}${all(value.items)}]`
    case 'set':
      return `#{${all(value.items)}${between}}`
    case 'map':
      return `{${all(value.entries.flat())}}`
    case 'tagged':
      return `#${value.tag}${between}${printWithNoise(value.value, n + 1)}`
    default:
      return formatEdn(value)
  }
}

test('round-trips any value, whatever separates its parts', () => {
  fc.assert(
    fc.property(fc.array(values, { maxLength: 4 }), fc.nat(5), (all, n) => {
      const parsed = parseEdn(all.map(item => printWithNoise(item, n)).join('\n'))
      expect(parsed.map(({ value }) => formatEdn(value))).toEqual(all.map(formatEdn))
      expect(parsed.map(({ value }) => ednToJson(value))).toEqual(all.map(ednToJson))
    }),
    propertyRuns({ test: 150, soak: 3_000 }),
  )
})

test('parses corrupted text or throws a parse error, never another error', () => {
  let read = 0
  let refused = 0
  const fragments = fc.constantFrom(...'()[]{}#_:;"\\ ,\n019.-+/MN^@\'nilu\u0000\ud800', '#{', '#_', '\\u')
  fc.assert(
    fc.property(
      fc.array(values, { minLength: 1, maxLength: 3 }),
      fc.nat(5),
      fc.array(fc.tuple(fc.nat(), fc.nat(3), fragments), { minLength: 1, maxLength: 3 }),
      (all, n, damages) => {
        let text = all.map(item => printWithNoise(item, n)).join('\n')
        for (const [where, deleteCount, inserted] of damages) {
          const index = where % (text.length + 1)
          text = text.slice(0, index) + inserted + text.slice(index + deleteCount)
        }
        if (parseErrorOf(text) === 'read') read++
        else refused++
      },
    ),
    propertyRuns({ test: 350, soak: 7_000 }),
  )
  expect(Math.min(read, refused)).toBeGreaterThan(100)
})
