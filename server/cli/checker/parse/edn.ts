// This EDN parser is hand-written because the npm packages that were tried accept a truncated file as complete. A
// checker that silently reads only part of a history can report a wrong verdict.

import { getOrInsert } from '#shared/util/collections.ts'
import type { Edn } from './edn-json.ts'
import { quoteEdn } from './edn-json.ts'
import { quoteInput, Scanner, HistoryParseError } from './scanner.ts'

const CHARACTERS: ReadonlyMap<string, string> = new Map([
  ['newline', '\n'],
  ['return', '\r'],
  ['space', ' '],
  ['tab', '\t'],
  ['backspace', '\b'],
  ['formfeed', '\f'],
])
const CLOSERS: { readonly [opener: string]: string } = { '(': ')', '[': ']', '{': '}', '#{': '}' }
const COLLECTION_NAMES: { readonly [opener: string]: string } = { '(': 'list', '[': 'vector', '{': 'map', '#{': 'set' }

/**
 * Parses up to `countMax` top-level values and returns each with its character offset. Any remaining input is ignored.
 * Skips comments and discarded values (`#_`), and keeps tags. Takes linear time. Throws `HistoryParseError`.
 */
export function parseEdn(text: string, countMax = Infinity): { value: Edn; offset: number }[] {
  const scanner: Scanner = new Scanner(text)
  /** Interned keywords. A history repeats a handful of them hundreds of thousands of times. */
  const keywords = new Map<string, Edn>()

  const skipBlanks = (): void => {
    while (scanner.take(/[\s,]*/y) !== '' || scanner.take(/;[^\n]*/y) !== '') {
      /* the condition advances the scanner */
    }
  }

  /** Skips whitespace, comments and discarded values. */
  const skipToValue = (depth: number): void => {
    scanner.checkDepth(depth)
    for (skipBlanks(); scanner.text.startsWith('#_', scanner.offset); skipBlanks()) {
      const from = scanner.offset
      scanner.offset += 2
      skipToValue(depth + 1)
      if (scanner.peek() === '' || scanner.atClosingBracket())
        throw new HistoryParseError('expected a value to discard after #_', from)
      value(depth + 1)
    }
  }

  const items = (opener: string, depth: number): Edn[] => {
    const from = scanner.offset
    scanner.offset += opener.length
    const elements: Edn[] = []
    const closer = CLOSERS[opener] as string
    for (;;) {
      skipToValue(depth + 1)
      if (scanner.skip(closer)) return elements
      if (scanner.peek() === '')
        throw new HistoryParseError(
          `expected ${closer} at the end of this ${COLLECTION_NAMES[opener]}, found the end`,
          from,
        )
      if (scanner.atClosingBracket()) scanner.failExpected(`a value or ${closer}`)
      elements.push(value(depth + 1))
    }
  }

  const parseMap = (depth: number): Edn => {
    const offset = scanner.offset
    const elements = items('{', depth)
    if (elements.length % 2 === 1)
      throw new HistoryParseError('expected a value for each key of this map, found none for the last', offset)
    const entries: (readonly [Edn, Edn])[] = []
    const keys = new Set<Edn>()
    for (let n = 0; n < elements.length; n += 2) {
      const key = elements[n] as Edn
      if (keys.has(key)) throw new HistoryParseError(`the key ${quoteEdn(key)} appears twice in this map`, offset)
      keys.add(key)
      entries.push([key, elements[n + 1] as Edn])
    }
    return { kind: 'map', entries, at: offset }
  }

  const parseCharacter = (): Edn => {
    const offset = scanner.offset++
    // The first character may be a delimiter, such as a bracket or a quote.
    const name = scanner.take(/[^\s][^\s,;"()[\]{}\\]*/uy)
    const code = /^(?:u([0-9a-fA-F]{4})|o([0-3]?[0-7]{1,2}))$/.exec(name)
    if (code !== null)
      return {
        kind: 'char',
        text: String.fromCharCode(
          code[1] === undefined ? Number.parseInt(code[2] ?? '', 8) : Number.parseInt(code[1], 16),
        ),
      }
    const char = CHARACTERS.get(name) ?? ([...name].length === 1 ? name : undefined)
    if (char === undefined)
      throw new HistoryParseError(`expected a character after the backslash, found ${quoteInput(name)}`, offset)
    return { kind: 'char', text: char }
  }

  const parseNumber = (token: string, offset: number): Edn => {
    if (/^[+-]?(?:0|[1-9][0-9]*|0[xX][0-9a-fA-F]+)N?$/.test(token)) {
      const digits = token.replace(/^[+-]|N$/g, '')
      const size = Number(digits)
      if (Number.isSafeInteger(size)) return token.startsWith('-') && size > 0 ? -size : size
      return { kind: 'number', text: `${token.startsWith('-') ? '-' : ''}${BigInt(digits)}` }
    }
    if (/^[+-]?(?:0|[1-9][0-9]*)(?:\/[1-9][0-9]*|(?:\.[0-9]*)?(?:[eE][+-]?[0-9]+)?M?)$/.test(token))
      return { kind: 'number', text: token }
    throw new HistoryParseError(`expected a number, found ${quoteInput(token)}`, offset)
  }

  const parseAtom = (depth: number): Edn => {
    const offset = scanner.offset
    const token = scanner.take(/[^\s,;"()[\]{}\\]*/y)
    if (token === 'nil') return null
    if (token === 'true' || token === 'false') return token === 'true'
    if (/^[+-]?[0-9]/.test(token)) return parseNumber(token, offset)
    if (token === '##Inf' || token === '##-Inf' || token === '##NaN') return { kind: 'number', text: token }
    if (token.startsWith('#') && token.length > 1) {
      skipToValue(depth + 1)
      if (scanner.peek() === '' || scanner.atClosingBracket())
        throw new HistoryParseError(`expected a value after the tag ${quoteInput(token)}`, offset)
      return { kind: 'tagged', tag: token.slice(1), value: value(depth + 1), at: offset }
    }
    if (token.startsWith(':')) {
      if (token.length === 1) scanner.failExpected('a name after the colon', offset)
      return getOrInsert(keywords, token, (): Edn => ({ kind: 'keyword', text: token.slice(1) }))
    }
    if (token === '' || /^[@^`~'#]/.test(token)) scanner.failExpected('an EDN value', offset)
    return { kind: 'symbol', text: token }
  }

  /** Parses the value at the cursor. */
  const value = (depth: number): Edn => {
    const offset = scanner.offset
    switch (scanner.peek()) {
      case '(':
        return { kind: 'list', items: items('(', depth), at: offset }
      case '[':
        return { kind: 'vector', items: items('[', depth), at: offset }
      case '{':
        return parseMap(depth)
      case '"':
        return scanner.string('edn')
      case '\\':
        return parseCharacter()
      case '#':
        if (scanner.text.startsWith('#{', offset)) return { kind: 'set', items: items('#{', depth), at: offset }
    }
    return parseAtom(depth)
  }

  const values: { value: Edn; offset: number }[] = []
  while (values.length < countMax) {
    skipToValue(0)
    if (scanner.peek() === '') break
    const offset = scanner.offset
    if (scanner.atClosingBracket()) scanner.failExpected('a value')
    values.push({ value: value(0), offset })
  }
  return values
}
