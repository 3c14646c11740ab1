// Reads a list of people into rows of cells. The list may be a platform's export, a file that a spreadsheet has
// re-saved, cells pasted from a spreadsheet, or one name per line.

import Papa from 'papaparse'

/** Larger than the full gradebook of a course with a thousand students. */
export const LIST_BYTES_MAX = 5_000_000
export const LIST_ROWS_MAX = 2_000

/** The non-empty rows of a list, with trimmed cells. Rows may differ in length. */
export type ListRows = readonly (readonly string[])[]

/** `not-text`: a workbook, for example. */
export type ListError = 'too-large' | 'not-text' | 'empty'
export type ParsedList = { ok: true; rows: ListRows } | { ok: false; reason: ListError }

/** In order of preference: a name often contains a comma, and hardly ever a tab. */
const SEPARATORS = ['\t', ';', ',']
/** The number of lines from which the separator is guessed. */
const SAMPLE_LINES = 50
/** The first bytes of ZIP files (.xlsx, .ods), legacy workbooks (.xls) and PDF files. */
const BINARY_SIGNATURES = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
  [0x25, 0x50, 0x44, 0x46],
]

/** Decodes UTF-16, else UTF-8 if it is valid, else Windows-1252, which Excel uses for plain "CSV". */
function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder('utf-16le').decode(bytes)
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder('utf-16be').decode(bytes)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return new TextDecoder('windows-1252').decode(bytes)
  }
}

function splitRows(text: string, delimiter: string): string[][] {
  const { data, errors } = Papa.parse<string[]>(text, { delimiter, newline: '\n' })
  if (errors.length === 0) return data
  // A stray quote would swallow all later rows into one cell, so limit its effect to its own line.
  const lines = text.split('\n')
  return lines.length === 1 ? [text.split(delimiter)] : lines.flatMap(line => splitRows(line, delimiter))
}

/** Returns the separator that splits the most lines, or null if none splits at least half of them. */
function guessSeparator(lines: readonly string[]): string | null {
  const sample = lines.slice(0, SAMPLE_LINES).map(line => line.replace(/"[^"]*"/g, '""'))
  // `García, Ana` is one name.
  const isOneName = (line: string): boolean => /^[^,;\t@\d]+, [^,;\t@\d]+$/.test(line)
  const count = (separator: string): number =>
    sample.filter(line => line.includes(separator) && !isOneName(line)).length
  const [best = ','] = SEPARATORS.toSorted((a, b) => count(b) - count(a))
  return 2 * count(best) >= sample.length ? best : null
}

/** Parses pasted text. The separator is a tab, a semicolon or a comma; without one, each line is a single cell. */
export function parseListText(raw: string): ParsedList {
  if (raw.length > LIST_BYTES_MAX) return { ok: false, reason: 'too-large' }
  if (raw.includes('\0')) return { ok: false, reason: 'not-text' }
  const text = raw
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    // Excel's hint at the separator.
    .replace(/^sep=.\n/i, '')
    // `Ana García <ana@example.org>`, as mail programs write it.
    .replace(/<([^\s<>@]+@[^\s<>@]+)>[,;]? */g, '\t$1\n')
  const lines = text.split('\n').filter(line => /[^\s,;]/.test(line))
  if (lines.length === 0) return { ok: false, reason: 'empty' }
  const rows = splitRows(text, guessSeparator(lines) ?? '\t')
    .map(row => row.map(cell => cell.trim().replace(/^"([^"]*)"$/, '$1')))
    .filter(row => row.some(cell => cell !== ''))
  if (rows.length === 0) return { ok: false, reason: 'empty' }
  return rows.length > LIST_ROWS_MAX ? { ok: false, reason: 'too-large' } : { ok: true, rows }
}

/** Like `parseListText`, for a file in UTF-8, UTF-16 or Windows-1252. */
export function parseListFile(bytes: Uint8Array): ParsedList {
  if (bytes.length > LIST_BYTES_MAX) return { ok: false, reason: 'too-large' }
  if (BINARY_SIGNATURES.some(start => start.every((byte, index) => bytes[index] === byte)))
    return { ok: false, reason: 'not-text' }
  return parseListText(decodeText(bytes))
}
