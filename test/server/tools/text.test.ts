import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runInThisContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { compileCatalogue, declareEntry } from '#server/tools/text/compile-catalogue.ts'
import type { Entry } from '#server/tools/text/compile-catalogue.ts'
import { readLocales } from '#server/tools/text/locales.ts'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { temporaryFolder } from '../../cleanup.ts'

function load(english: Entry, translation: Entry | undefined, language: string) {
  const { code, errors } = compileCatalogue(english, translation, language)
  expect(errors).toEqual([])
  return runInThisContext(code)(formattersFor(language))
}

const NODES = '{n, plural, one {# node} other {# nodes}}'

describe('a compiled message', () => {
  test.each([
    ['en', NODES, 1, '1 node'],
    ['en', '{n, plural, one {category} =1 {exact} other {}}', 1, 'exact'],
    ['en', '{n, select, power_cut {off} other {on}}', 'power-cut', 'off'],
    ['en', '{n, select, null {nobody} other {{n, list}}}', null, 'nobody'],
    ['en', '{n, list}', ['A', 'B', 'C'], 'A, B and C'],
    ['es', '{n, list, or}', ['A', 'B'], 'A o B'],
    ['es', '{n, seconds} s', 2_540, '2,5 s'],
    ['de', '{n, number, ::.0}', 12_000, '12.000,0'],
    ['en', '{n, clock}', 70_900, '1:10'],
  ])('in %s formats %s', (language, message, n, text) => {
    expect(load(message, message, language)({ n })).toBe(text)
  })

  test('never runs its text as code', () => {
    expect(load('', "`$'{'1 + 1'}'\\`", 'de')).toBe('`${1 + 1}\\`')
  })

  test('declares the most specific type of each argument', () => {
    expect(declareEntry('{a} {b, select, true {} other {}} {c, select, null {} other {{c, clock} {c}}}')).toBe(
      '(values: { a: string | number; b: boolean; c: number | null }) => string',
    )
  })
})

describe('a translation', () => {
  test('may use its own plural categories where English needs no plural', () => {
    const format = load('Nodes: {n}', '{n, plural, one {# węzeł} few {# węzły} other {# węzłów}}', 'pl')
    expect([1, 22, 5].map(n => format({ n }))).toEqual(['1 węzeł', '22 węzły', '5 węzłów'])
  })

  test('falls back to English for missing and empty messages, and lists them', () => {
    const english = { '@yes': 'A note.', yes: 'Yes', more: { no: 'No' }, list: ['One', 'Two'] }
    const german = { yes: 'Ja', list: ['', 'Zwei'] }
    expect(load(english, german, 'de')).toEqual({ yes: 'Ja', more: { no: 'No' }, list: ['One', 'Zwei'] })
    expect(compileCatalogue(english, german, 'de').missing).toEqual(['more.no', 'list.0'])
  })

  test('keeps English plurals in a message that falls back', () => {
    expect(load(NODES, undefined, 'ru')({ n: 21 })).toBe('21 nodes')
  })

  test('takes the arguments of English even if it uses none', () => {
    expect(load(NODES, 'Knoten', 'de')({ n: 2 })).toBe('Knoten')
  })

  test.each<[Entry, Entry, string]>([
    ['{node}', '{nodo}', 'key: Expected only {node}, as in English, but got {nodo}.'],
    ['{n}', '{n, list}', 'key: Expected {n} to be used as a text, but it is used as a list.'],
    ['{n}', '{n, plural, one {#}}', 'key: Expected the case "other"'],
    ['{n}', '{n, plural, uno {#} other {#}}', 'key: The plural case uno is not valid'],
    ['{n}', '{n, segundos}', 'key: Expected one of number, seconds'],
    ['{n}', '{n, seconds, entero}', 'key: Expected one of the styles short'],
    ['{a, select, true {} other {}}', '{a, select, si {} other {}}', 'key: Expected the cases true, false or other'],
    [['One', 'Two'], ['Uno'], 'key: Expected a list of 2, but got a list of 1.'],
    [{ yes: 'Yes' }, { si: 'Sí' }, 'key.si: Expected a key that English has.'],
  ])('of %j is refused as %j', (english, spanish, error) => {
    expect(compileCatalogue({ key: english }, { key: spanish }, 'es').errors).toEqual([expect.stringContaining(error)])
  })
})

describe('readLocales', () => {
  function readWith(files: Record<string, string | Buffer>) {
    const directory = temporaryFolder()
    for (const [path, content] of Object.entries({ 'en/join.json': '{ "yes": "Yes" }', ...files })) {
      mkdirSync(dirname(join(directory, path)), { recursive: true })
      writeFileSync(join(directory, path), content)
    }
    return readLocales(directory)
  }

  test('finds a language by its directory, and accepts a byte order mark', () => {
    expect(readWith({ 'de-CH/join.json': '\uFEFF{ "yes": "Ja" }' }).languages).toEqual(['en', 'de-CH'])
  })

  test.each([
    [
      'de/join.json',
      '{\n"yes": "Ja",\n}',
      'de/join.json: Expected valid JSON. Check the commas and quotes up to line 3.',
    ],
    [
      'de/join.json',
      Buffer.from('{ "yes": "Natürlich" }', 'latin1'),
      'de/join.json: Expected a file that is saved as UTF-8.',
    ],
    ['de/join.json', '{ "yes": 1 }', 'de/join.json: yes: Expected a message, but got 1.'],
    ['de/beitreten.json', '{}', 'de/beitreten.json: Expected a file that English has.'],
    ['German/join.json', '{}', "German: Expected a directory with a language's tag"],
  ])('names the error in %s, case %#', (path, content, error) => {
    expect(() => readWith({ [path]: content })).toThrow(error)
  })
})
