import type { Json } from '#shared/util/json.ts'
import { ednLiteral, ednLiteralText } from '#shared/consistency/json.ts'
import { CONTROL_CHARS, quoteInput, Scanner, HistoryParseError } from './scanner.ts'

/** The most significant digits that a program needs to print a double exactly. */
const DIGITS_MAX = 17

/** Returns whether parsing may lose digits of a number that is not a safe integer. */
const losesDigits = (digits: string): boolean =>
  /^-?[0-9]+$/.test(digits) || digits.replace(/[eE].*$/, '').replace(/^[-0.]+|\./g, '').length > DIGITS_MAX

/** Parsed JSON with source offsets, so that later errors can report a line number. */
export interface ParsedJson {
  value: Json
  /** The top-level values after the first, as in JSON Lines. */
  more: readonly Json[]
  /** Returns the character offset at which an object or array begins, or null for other values. */
  offsetOf(value: Json): number | null
}

/**
 * Parses JSON (RFC 8259) more strictly than `JSON.parse`. Rejects duplicate member names, and numbers that would lose
 * digits, since two different values could then compare equal. Numbers in the members that `bigNumberKeys` names may
 * exceed a double's precision, and are then kept as an `ednLiteral`. `allowsMoreValues` gets the first value and
 * returns whether more objects may follow, as in JSON Lines. Takes linear time. Throws `HistoryParseError`.
 */
export function parseJsonStrict(
  text: string,
  bigNumberKeys: ReadonlySet<string>,
  allowsMoreValues?: (first: Json) => boolean,
): ParsedJson {
  const scanner: Scanner = new Scanner(text)
  const offsets = new WeakMap<object, number>()

  const string = (): string => {
    const from = scanner.offset
    const value = scanner.string('json')
    const raw = text.slice(from, scanner.offset)
    if (CONTROL_CHARS.test(raw) || /[\t\n\r\f\v]/.test(raw))
      throw new HistoryParseError(
        'expected no control character within a string; write \\n, \\t or \\u and four digits',
        from,
      )
    return value
  }

  const number = (mayBeLong: boolean): Json => {
    const from = scanner.offset
    const digits = scanner.take(/-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y)
    // Reject a number with trailing characters, such as 01 or 1x, as one token.
    if (digits === '' || scanner.take(/[\w.+-]/y) !== '') scanner.failExpected('a JSON value', from)
    const value = Number(digits)
    if (!Number.isFinite(value)) throw new HistoryParseError(`${quoteInput(digits)} is too large for a number`, from)
    if (Number.isSafeInteger(value) || !losesDigits(digits)) return value === 0 ? 0 : value
    if (mayBeLong) return ednLiteral(digits)
    throw new HistoryParseError(
      `${quoteInput(digits)} has more digits than a number keeps: expected at most ${Number.MAX_SAFE_INTEGER}, ${DIGITS_MAX} digits of a fraction, or a string`,
      from,
    )
  }

  const skipBlanks = (): void => {
    scanner.take(/[ \t\r\n]*/y)
  }

  const value = (depth: number, mayBeLong: boolean): Json => {
    scanner.checkDepth(depth)
    skipBlanks()
    const from = scanner.offset
    switch (scanner.peek()) {
      case '"':
        return string()
      case '{': {
        scanner.offset++
        const members = new Map<string, Json>()
        skipBlanks()
        if (!scanner.skip('}'))
          for (;;) {
            skipBlanks()
            const nameAt = scanner.offset
            if (scanner.peek() !== '"') scanner.failExpected('a name in double quotes')
            const name = string()
            if (members.has(name))
              throw new HistoryParseError(
                `the name ${JSON.stringify(quoteInput(name))} appears twice in one object`,
                nameAt,
              )
            skipBlanks()
            if (!scanner.skip(':')) scanner.failExpected('a colon after the name')
            members.set(name, value(depth + 1, bigNumberKeys.has(name)))
            skipBlanks()
            if (scanner.skip('}')) break
            if (!scanner.skip(',')) scanner.failExpected('a comma or a closing brace')
          }
        // Unlike assignment, `Object.fromEntries` treats "__proto__" as an ordinary name.
        const object = Object.fromEntries(members)
        offsets.set(object, from)
        return object
      }
      case '[': {
        scanner.offset++
        const items: Json[] = []
        offsets.set(items, from)
        skipBlanks()
        if (scanner.skip(']')) return items
        for (;;) {
          items.push(value(depth + 1, mayBeLong))
          skipBlanks()
          if (scanner.skip(']')) return items
          if (!scanner.skip(',')) scanner.failExpected('a comma or a closing bracket')
        }
      }
    }
    const keyword = scanner.take(/(?:true|false|null)(?![\w.+-])/y)
    return keyword === '' ? number(mayBeLong) : keyword === 'null' ? null : keyword === 'true'
  }

  const firstValue = value(0, false)
  const more: Json[] = []
  for (skipBlanks(); scanner.peek() === '{' && allowsMoreValues?.(firstValue) === true; skipBlanks())
    more.push(value(0, false))
  if (scanner.peek() !== '') scanner.failExpected('nothing after the JSON value')
  return {
    value: firstValue,
    more,
    offsetOf: node => (typeof node === 'object' && node !== null ? (offsets.get(node) ?? null) : null),
  }
}

/**
 * Returns the text of a number that `parseJsonStrict` parsed, even one kept as an `ednLiteral`. Null for other values.
 */
export const digitsOf = (value: Json | undefined): string | null =>
  typeof value === 'number' ? String(value) : ednLiteralText(value)
