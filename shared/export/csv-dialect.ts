import { onOneLine, partsOf } from './format.ts'

/** Tables as the spreadsheet of a locale opens them by double click: RFC 4180, but for the separator. */

/** `verbatim`: a sign of a program's format, which gets neither an apostrophe nor quotes. Never what somebody typed. */
export type Cell = string | number | null | { verbatim: string }

/** What stands between cells, and what before decimals. */
export interface Dialect {
  separator: ',' | ';'
  point: '.' | ','
}

/** Switzerland and Liechtenstein write a point, and part cells by semicolons all the same. */
const POINT_AND_SEMICOLON: readonly (string | undefined)[] = ['CH', 'LI']

/**
 * Where numbers have a comma, as in Spain but not in Mexico, semicolons part the cells. `locale`: a tag of BCP 47.
 * Throws a `RangeError` for what is none.
 */
export function dialectOf(locale: string): Dialect {
  if ((0.5).toLocaleString(locale).includes(',')) return { separator: ';', point: ',' }
  return { separator: POINT_AND_SEMICOLON.includes(new Intl.Locale(locale).region) ? ';' : ',', point: '.' }
}

/** By this a spreadsheet knows the text for UTF-8. */
const BYTE_ORDER_MARK = '\ufeff'

/** A whole file, in parts. Its lines end with CR and LF. */
export function* csvParts(rows: Iterable<readonly Cell[]>, dialect: Dialect): Generator<string, void, void> {
  function* lines(): Generator<string, void, void> {
    for (const row of rows) yield rowText(row, dialect)
  }
  yield BYTE_ORDER_MARK
  yield* partsOf(lines(), '\r\n')
}

/** A row without its end. */
export const rowText = (cells: readonly Cell[], dialect: Dialect): string =>
  cells.map(cell => cellText(cell, dialect)).join(dialect.separator)

/**
 * A cell on one line. Spreadsheets carry out text that begins with `=`, `+`, `-` or `@`, or some with their wide forms,
 * as far as they see it: such text gets an apostrophe in front, by which they know it for text. So does what follows
 * the other dialect's separator, since the file may be opened there. Quotes stand where a separator, a quote or a blank
 * at an end would be misread.
 */
function cellText(cell: Cell, { separator, point }: Dialect): string {
  if (cell === null) return ''
  if (typeof cell === 'number') return String(cell).replace('.', point)
  if (typeof cell === 'object') return cell.verbatim
  const text = onOneLine(cell).replace(/(?:^|[,;])(?=[\s"]*[=+\-@\uff1d\uff0b\uff0d\uff20])/g, before =>
    before === separator ? before : `${before}'`,
  )
  return /[",;]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
