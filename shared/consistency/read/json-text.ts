import type { Json } from '../../sim/model/json.ts'
import { literal, literalText } from '../json.ts'
import { CONTROL, NESTING_MAX, quoted, Scanner, Unreadable } from './text.ts'

const SIMPLE: { readonly [character: string]: string } = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
}

/** The most significant digits that a program needs to print a double exactly. */
const DIGITS_MAX = 17

/** Returns whether parsing may lose digits of a number that is not a safe integer. */
const losesDigits = (digits: string): boolean =>
  /^-?[0-9]+$/.test(digits) || digits.replace(/[eE].*$/, '').replace(/^[-0.]+|\./g, '').length > DIGITS_MAX

/** Parsed JSON with source offsets, so that later errors can report a line number. */
export interface JsonText {
  value: Json
  /** The top-level values after the first, as in JSON Lines. */
  more: readonly Json[]
  /** Returns the character offset at which an object or array begins, or null for other values. */
  placeOf(value: Json): number | null
}

/**
 * Parses JSON (RFC 8259) more strictly than `JSON.parse`. Rejects duplicate member names, and numbers that would lose
 * digits, since two different values could then compare equal. Takes linear time. Throws `HistoryParseError`.
 *
 * @param long names of members whose numbers may exceed a double's precision; such numbers are kept as a `literal`
 * @param beginsRow given the first value, returns whether more objects may follow, as in JSON Lines
 */
export function readJson(text: string, long: ReadonlySet<string>, beginsRow?: (first: Json) => boolean): JsonText {
  const scanner: Scanner = new Scanner(text)
  const places = new WeakMap<object, number>()

  const string = (): string => {
    const from = scanner.at
    const value = scanner.string(() => {
      if (scanner.skip('u')) return scanner.codeUnit()
      const meant = SIMPLE[scanner.peek()]
      if (meant === undefined) scanner.expected('one of " \\ / b f n r t u after a backslash')
      scanner.at++
      return meant
    })
    const raw = text.slice(from, scanner.at)
    if (CONTROL.test(raw) || /[\t\n\r\f\v]/.test(raw))
      throw new Unreadable('expected no control character within a text; write \\n, \\t or \\u and four digits', from)
    return value
  }

  const number = (mayBeLong: boolean): Json => {
    const from = scanner.at
    const digits = scanner.take(/-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y)
    // Reject a number with trailing characters, such as 01 or 1x, as one token.
    if (digits === '' || scanner.take(/[\w.+-]/y) !== '') scanner.expected('a JSON value', from)
    const value = Number(digits)
    if (!Number.isFinite(value)) throw new Unreadable(`${quoted(digits)} is too large for a number`, from)
    if (Number.isSafeInteger(value) || !losesDigits(digits)) return value === 0 ? 0 : value
    if (mayBeLong) return literal(digits)
    throw new Unreadable(
      `${quoted(digits)} has more digits than a number keeps: expected at most ${Number.MAX_SAFE_INTEGER}, ${DIGITS_MAX} digits of a fraction, or a text`,
      from,
    )
  }

  const blank = (): void => {
    scanner.take(/[ \t\r\n]+/y)
  }

  const value = (depth: number, mayBeLong: boolean): Json => {
    if (depth > NESTING_MAX)
      throw new Unreadable(`expected at most ${NESTING_MAX} values within one another`, scanner.at)
    blank()
    const from = scanner.at
    switch (scanner.peek()) {
      case '"':
        return string()
      case '{': {
        scanner.at++
        const members = new Map<string, Json>()
        blank()
        if (!scanner.skip('}'))
          for (;;) {
            blank()
            const nameAt = scanner.at
            if (scanner.peek() !== '"') scanner.expected('a name in double quotes')
            const name = string()
            if (members.has(name))
              throw new Unreadable(`the name ${JSON.stringify(quoted(name))} stands twice in one object`, nameAt)
            blank()
            if (!scanner.skip(':')) scanner.expected('a colon after the name')
            members.set(name, value(depth + 1, long.has(name)))
            blank()
            if (scanner.skip('}')) break
            if (!scanner.skip(',')) scanner.expected('a comma or a closing brace')
          }
        // Unlike assignment, `Object.fromEntries` treats "__proto__" as an ordinary name.
        const object = Object.fromEntries(members)
        places.set(object, from)
        return object
      }
      case '[': {
        scanner.at++
        const items: Json[] = []
        places.set(items, from)
        blank()
        if (scanner.skip(']')) return items
        for (;;) {
          items.push(value(depth + 1, mayBeLong))
          blank()
          if (scanner.skip(']')) return items
          if (!scanner.skip(',')) scanner.expected('a comma or a closing bracket')
        }
      }
    }
    const word = scanner.take(/(?:true|false|null)(?![\w.+-])/y)
    return word === '' ? number(mayBeLong) : word === 'null' ? null : word === 'true'
  }

  const whole = value(0, false)
  const more: Json[] = []
  for (blank(); scanner.peek() === '{' && beginsRow?.(whole) === true; blank()) more.push(value(0, false))
  if (scanner.peek() !== '') scanner.expected('nothing after the JSON value')
  return {
    value: whole,
    more,
    placeOf: of => (typeof of === 'object' && of !== null ? (places.get(of) ?? null) : null),
  }
}

/** Returns the text of a number that `parseJsonStrict` parsed, even one kept as a `literal`. Null for other values. */
export const digitsOf = (value: Json | undefined): string | null =>
  typeof value === 'number' ? String(value) : literalText(value)
