import { partitionPoint } from '#shared/util/collections.ts'

/**
 * A parse error. The message says what was expected and what was found. `offset` is the character offset, or null if
 * the error concerns the whole input.
 */
export class HistoryParseError extends Error {
  override name = 'Unreadable'
  readonly offset: number | null
  constructor(message: string, offset: number | null) {
    super(message)
    this.offset = offset
  }
}

/** Calls `read` and returns its result, or the `HistoryParseError` that it throws. Other errors propagate. */
export function tryParse<T>(read: () => T): T | HistoryParseError {
  try {
    return read()
  } catch (error) {
    if (error instanceof HistoryParseError) return error
    throw error
  }
}

/** Maximum nesting depth, so that hostile input cannot overflow the stack. A history needs five levels. */
const NESTING_MAX = 100
/** Maximum number of input characters quoted in an error message. */
const QUOTED_MAX = 40

/**
 * Truncates input for an error message, and replaces control and formatting characters (such as bidirectional
 * overrides) with `?`.
 */
export function quoteInput(text: string): string {
  const plain = text.slice(0, QUOTED_MAX).replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]+/gu, '?')
  return text.length > QUOTED_MAX ? `${plain}...` : plain
}

/**
 * Control characters below U+0020, except whitespace. They indicate a binary file, and JSON forbids them in strings.
 */
export const CONTROL_CHARS = /(?![\u007f-\u009f\t\n\r\f\v])\p{Cc}/u

/** The notation of a file's values. It matters because 42.0 equals 42 in JSON but not in EDN. */
export type Notation = 'json' | 'edn'

const ESCAPES: { readonly [character: string]: string } = {
  '"': '"',
  '\\': '\\',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
}

/** A cursor over the input, shared by the JSON and EDN parsers. */
export class Scanner {
  readonly text: string
  offset = 0
  constructor(text: string) {
    this.text = text
  }

  /** Returns the next character without consuming it, or an empty string at the end. */
  peek(): string {
    return this.text.charAt(this.offset)
  }

  /** Returns whether the next character is a closing bracket. */
  atClosingBracket(): boolean {
    return this.peek() !== '' && ')]}'.includes(this.peek())
  }

  /**
   * Consumes and returns the match at the cursor, or returns an empty string. `pattern` must be sticky. Match a long
   * run with `*`: unless V8 optimises the pattern, `+` takes stack space for each character.
   */
  take(pattern: RegExp): string {
    pattern.lastIndex = this.offset
    const [match = ''] = pattern.exec(this.text) ?? []
    this.offset += match.length
    return match
  }

  /** Consumes the next character if it equals `character`, and returns whether it did. */
  skip(character: string): boolean {
    if (this.peek() !== character) return false
    this.offset++
    return true
  }

  checkDepth(depth: number): void {
    if (depth > NESTING_MAX)
      throw new HistoryParseError(`expected at most ${NESTING_MAX} levels of nesting`, this.offset)
  }

  /** Throws `HistoryParseError`, naming what was expected and the token found at `offset`. */
  failExpected(what: string, offset = this.offset): never {
    this.offset = offset
    const match = this.take(/[^\s,;"()[\]{}]+|[^]/uy)
    throw new HistoryParseError(`expected ${what}, found ${match === '' ? 'the end' : quoteInput(match)}`, offset)
  }

  /**
   * Parses a double-quoted string. The cursor must be on the opening quote. Runs without escapes are consumed in one
   * step, because untrusted input may contain megabytes of them.
   */
  string(notation: Notation): string {
    const from = this.offset++
    let value = ''
    for (;;) {
      value += this.take(/[^"\\]*/y)
      if (this.skip('"')) return value
      if (this.skip('\\')) value += this.#escape(notation)
      else throw new HistoryParseError('expected the closing quote of this string, found the end', from)
    }
  }

  /** Parses what follows a backslash. Only JSON has `\/`, and only EDN has octal escapes. */
  #escape(notation: Notation): string {
    if (this.skip('u')) return this.#codeUnit()
    if (notation === 'json' && this.skip('/')) return '/'
    const octal = notation === 'edn' ? this.take(/[0-3]?[0-7]{1,2}/y) : ''
    if (octal !== '') return String.fromCharCode(Number.parseInt(octal, 8))
    const char = ESCAPES[this.peek()]
    if (char === undefined)
      this.failExpected(`one of " \\ ${notation === 'json' ? '/ ' : ''}b f n r t u after a backslash`)
    this.offset++
    return char
  }

  /** Parses the four hexadecimal digits after `\u`. */
  #codeUnit(): string {
    const digits = this.take(/[0-9a-fA-F]{4}/y)
    if (digits === '') this.failExpected('four hexadecimal digits after \\u')
    return String.fromCharCode(Number.parseInt(digits, 16))
  }
}

/** Maps character offsets to line numbers, for errors and witnesses. A lookup takes logarithmic time. */
export class LineIndex {
  private readonly starts: number[] = [0]
  constructor(text: string) {
    for (let offset = text.indexOf('\n'); offset >= 0; offset = text.indexOf('\n', offset + 1))
      this.starts.push(offset + 1)
  }
  /** Returns the 1-based number of the line that contains the character at `offset`. */
  lineAt(offset: number): number {
    return partitionPoint(this.starts, start => start <= offset)
  }
}
