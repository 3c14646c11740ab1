import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runInThisContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { compileCatalogue, declareEntry } from '#scripts/text/compile-catalogue.ts'
import type { Entry } from '#scripts/text/compile-catalogue.ts'
import { readLocales } from '#scripts/text/locales.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { withNodeNames } from '#shared/i18n/node-names.ts'
import { asOnlookerOf } from '#shared/i18n/viewpoint.ts'
import { temporaryFolder } from '../helpers/cleanup.ts'

function load(english: Entry, translation: Entry | undefined, language: string) {
  const { code, errors } = compileCatalogue(english, translation, language)
  expect(errors).toEqual([])
  return runInThisContext(`"use strict";${code}`)(formattersFor(language))
}

const NODES = '{n, plural, one {# node} other {# nodes}}'

describe('a compiled message', () => {
  test.each([
    ['en', '{n, plural, =010 {ten} other {}}', 10, 'ten'],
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

  test.each([
    ['{n, node, Node} votes.', 'B', 'Node B votes.', 'Ana (B) votes.'],
    ['{n, node, Node} votes.', 'C', 'Node C votes.', 'Node C votes.'],
    ['Ask {n, node, el nodo}.', 'A', 'Ask el nodo A.', 'Ask your node (A).'],
    ['Yes. **{n, node}** votes.', 'A', 'Yes. **A** votes.', 'Yes. **Your node (A)** votes.'],
    ['{n, select, other {{n, node}}} votes.', 'A', 'A votes.', 'Your node (A) votes.'],
    ['{n, nodes, or} votes.', ['A', 'B', 'C'], 'A, B or C votes.', 'Your node (A), Ana (B) or C votes.'],
  ])('formats %s with the names of nodes only while they are given', (message, n, plain, named) => {
    const format = () => load(message, message, 'en')({ n })
    expect(withNodeNames({ A: 'your node (A)', B: 'Ana (B)' }, format)).toBe(named)
    expect(format()).toBe(plain)
  })

  test('speaks of the player in the third person only to an onlooker, with or without other arguments', () => {
    const english = { paid: 'Paid', leads: '{player, select, you {You lead} other {{player} leads}} term {term}.' }
    const texts = load(english, { paid: '{player, select, you {Pagaste} other {{player} pagó}}' }, 'es')
    const format = () => [texts.paid, texts.leads({ term: 2 })]
    expect(asOnlookerOf('C', format)).toEqual(['C pagó', 'C leads term 2.'])
    expect(format()).toEqual(['Pagaste', 'You lead term 2.'])
  })

  test.each<[Entry, string]>([
    [{ a: '{player, select, tu {Tú} other {}}' }, 'a: Expected {player} to be printed, or to select between'],
    [{ a: '{player, number}' }, 'a: Expected {player} to be printed, or to select between'],
    [{ a: ['{player}'] }, 'a.0: Expected {player} only in a message that has a name.'],
  ])('cannot use the player as in %j', (catalogue, error) => {
    expect(compileCatalogue(catalogue, catalogue, 'en').errors).toEqual([expect.stringContaining(error)])
  })

  test('leaves the last nodes of a long list their letters', () => {
    const n = ['B', 'C', 'D', 'E', 'F', 'G']
    const names = Object.fromEntries(n.map(id => [id, `Bartholomew (${id})`]))
    expect(withNodeNames(names, () => load('{n, nodes}', undefined, 'en')({ n }))).toBe(
      'Bartholomew (B), Bartholomew (C), D, E, F and G',
    )
  })

  test('never runs its text as code', () => {
    expect(load('{n}', '`${n}\\`', 'de')({ n: 2 })).toBe('`$2\\`')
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
    ['{name}', "La place d'{name} n'est pas libre.", 'key: Expected no brace in the text'],
    ['{name}', 'name}', 'key: Expected no brace in the text'],
    ['{name}', '｛name｝', 'key: Expected no brace in the text'],
    ['{name}', '%s', 'key: Expected no "%s"'],
    [NODES, "{n, plural, other {d'# n'est}}", 'key: Expected # only inside a plural'],
    [NODES, '# nodos', 'key: Expected # only inside a plural'],
    [NODES, '{n, plural, other {nodo} other {nodos}}', 'key: Expected each case of {n} only once'],
    ['{n, seconds} s', '{n} s', 'key: Expected {n, seconds} or'],
    ['{n, seconds} s', '{n, plural, other {# s}}', 'key: Expected {n, seconds} or'],
    ['{n} s', '{n, seconds} s', 'key: Expected {n} not to be formatted as a time'],
    ['{n, select, null {} other {{n, list}}}', '{n, list}', 'key: Expected the case "null"'],
    ['{a, select, true {} other {}}', '{a}', 'key: Expected {a} to be used as a boolean'],
    ['**Yes**', '**Sí', 'key: Expected ** both before and after'],
    ['Yes', '**Sí**', 'key: Expected no "**"'],
    ['Yes', 'Sí&nbsp;!', 'key: Expected no "&nbsp;"'],
  ])('of %j falls back to English from %j', (english, spanish, error) => {
    const source = { key: english, next: 'Next' }
    const compiled = compileCatalogue(source, { key: spanish, next: 'Sigue' }, 'es')
    expect(compiled).toEqual({
      ...compileCatalogue(source, { next: 'Sigue' }, 'es'),
      errors: [expect.stringContaining(error)],
    })
  })
})

describe('a message of a right-to-left language', () => {
  test.each([
    ['begins with its own letter', 'צומת {node}.', 'צומת A.'],
    ['begins with an argument', '{node} שולח.', '\u200FA שולח.'],
    ['has a second line', 'צומת\n{node} שולח', 'צומת\n\u200FA שולח'],
    ['falls back to English', undefined, '\u200EA sends.'],
  ])('starts each line in its direction if it %s', (_, hebrew, text) => {
    expect(load('{node} sends.', hebrew, 'he')({ node: 'A' })).toBe(text)
  })

  test('isolates a phrase that may be in another language', () => {
    expect(load('Note: {text}', 'הערה: {text}', 'he')({ text: 'A sends.' })).toBe('הערה: \u2068A sends.\u2069')
  })

  test('can be capitalised behind its mark', () => {
    expect(capitalize(load('{item} is gone', undefined, 'ar')({ item: 'milk' }))).toBe('\u200EMilk is gone')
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
    ['de/join.json', 'null', 'Expected a group, but got null.'],
    ['de', '', 'de: Expected a readable directory'],
  ])('names the error in %s and uses English, case %#', (path, content, error) => {
    const { problems, catalogues } = readWith({ [path]: content })
    expect(problems).toMatchObject([{ text: expect.stringContaining(error) }])
    for (const { code } of catalogues[0]!.translations.values())
      expect(runInThisContext(code)()).toEqual({ yes: 'Yes' })
  })

  test('takes the names that translation tools give to directories', () => {
    const { languages, catalogues } = readWith({ 'pt_BR/join.json': '{ "yes": "Sim" }', 'zh_hant/join.json': '{}' })
    expect(languages).toEqual(['en', 'pt-BR', 'zh-Hant'])
    expect(catalogues[0]!.translations.get('pt-BR')?.code).toContain('Sim')
  })

  test('uses only the first of two directories for one language', () => {
    const { problems } = readWith({ 'pt-BR/join.json': '{}', 'pt_BR/join.json': '{}' })
    expect(problems).toMatchObject([{ text: expect.stringMatching(/^pt_BR: .* also pt-BR/) }])
  })

  test.each(['{', '{ "yes": "{" }'])('throws for the English file %s', content => {
    expect(() => readWith({ 'en/join.json': content })).toThrow('en/join.json: ')
  })
})
