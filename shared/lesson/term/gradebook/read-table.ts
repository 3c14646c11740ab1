/** Reads the table that a platform exported, also after a spreadsheet has saved it again. */

const SEPARATORS = [',', ';', '\t']

/** UTF-8; UTF-16 where a byte order mark says so; else Windows-1252, in which Excel saves a plain "CSV". */
function textOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return new TextDecoder('windows-1252').decode(bytes)
  }
}

/** RFC 4180, with any end of line. A quote within a cell is a character, and one that never closes ends the file. */
function rowsOf(text: string, separator: string): string[][] {
  const rows: string[][] = []
  let row: string[] = []
  let cell = ''
  let isQuoted = false
  for (let at = 0; at <= text.length; at++) {
    const char = text[at]
    if (char === '"' && isQuoted && text[at + 1] === '"') cell += text[++at]
    else if (char === '"' && (isQuoted || cell === '')) isQuoted = !isQuoted
    else if (char !== undefined && (isQuoted || ![separator, '\r', '\n'].includes(char))) cell += char
    else {
      row.push(cell.trim())
      cell = ''
      if (char === separator) continue
      if (row.some(one => one !== '')) rows.push(row)
      row = []
    }
  }
  return rows
}

/** The rows that are not empty, their cells trimmed. The separator is the one that the first line has most often. */
export function readTable(bytes: Uint8Array): string[][] {
  const text = textOf(bytes)
  const [head = ''] = text
    .replace(/"[^"]*"/g, '')
    .trimStart()
    .split(/[\r\n]/, 1)
  const [separator = ','] = SEPARATORS.toSorted((a, b) => head.split(b).length - head.split(a).length)
  return rowsOf(text, separator)
}
