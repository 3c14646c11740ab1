// Writes CSV that a spreadsheet in a given locale opens correctly on a double click. The output follows RFC 4180,
// except that the separator depends on the locale.

import { toSingleLine, toChunks } from './format.ts'

/**
 * The value of one CSV cell. A `verbatim` cell is written without escaping or quotes. It is for tokens that an import
 * format requires, never for user input.
 */
export type CsvCell = string | number | null | { verbatim: string }

/** The field separator and decimal mark of a locale. */
export interface CsvDialect {
  separator: ',' | ';'
  decimalMark: '.' | ','
}

/** Switzerland and Liechtenstein use a decimal point but still separate fields with semicolons. */
const POINT_AND_SEMICOLON: readonly (string | undefined)[] = ['CH', 'LI']

/**
 * Returns the CSV dialect for a BCP 47 language tag. Locales with a decimal comma, such as Spain but not Mexico,
 * separate fields with semicolons. Throws a `RangeError` if the tag is invalid.
 */
export function csvDialectFor(locale: string): CsvDialect {
  if ((0.5).toLocaleString(locale).includes(',')) return { separator: ';', decimalMark: ',' }
  return { separator: POINT_AND_SEMICOLON.includes(new Intl.Locale(locale).region) ? ';' : ',', decimalMark: '.' }
}

/** Lets spreadsheets recognise the file as UTF-8. */
const BYTE_ORDER_MARK = '\ufeff'

/** Yields a complete CSV file in chunks, with a byte order mark and CRLF line endings. */
export function* csvChunks(rows: Iterable<readonly CsvCell[]>, dialect: CsvDialect): Generator<string, void, void> {
  function* lines(): Generator<string, void, void> {
    for (const row of rows) yield formatRow(row, dialect)
  }
  yield BYTE_ORDER_MARK
  yield* toChunks(lines(), '\r\n')
}

/** Formats a row without a line ending. */
export const formatRow = (cells: readonly CsvCell[], dialect: CsvDialect): string =>
  cells.map(cell => formatCell(cell, dialect)).join(dialect.separator)

/**
 * Formats a cell on one line and prevents formula injection. Spreadsheets evaluate text that begins with `=`, `+`, `-`
 * or `@`, and some also their full-width forms, so such text is prefixed with an apostrophe. So is such text after the
 * other dialect's separator, because the file may be opened in another locale. The cell is quoted if it contains either
 * separator or a quote, or begins or ends with whitespace.
 */
function formatCell(cell: CsvCell, { separator, decimalMark }: CsvDialect): string {
  if (cell === null) return ''
  if (typeof cell === 'number') return String(cell).replace('.', decimalMark)
  if (typeof cell === 'object') return cell.verbatim
  const text = toSingleLine(cell).replace(/(?:^|[,;])(?=[\s"]*[=+\-@\uff1d\uff0b\uff0d\uff20])/g, before =>
    before === separator ? before : `${before}'`,
  )
  return /[",;]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
