/** Parses a table that a platform exported, even if a spreadsheet has since re-saved it. */

const SEPARATORS = [',', ';', '\t']

/**
 * Decodes UTF-16 if there is a byte order mark, else UTF-8 if valid, else Windows-1252, which Excel uses for plain
 * "CSV".
 */
function textOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return new TextDecoder('windows-1252').decode(bytes)
  }
}

/**
 * Parses RFC 4180 with any line ending. A quote inside an unquoted cell is literal, and an unclosed quote extends to
 * the end of the file.
 */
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

/** Returns the non-empty rows, with trimmed cells. The separator is the most frequent candidate in the first line. */
export function readTable(bytes: Uint8Array): string[][] {
  const text = textOf(bytes)
  const [head = ''] = text
    .replace(/"[^"]*"/g, '')
    .trimStart()
    .split(/[\r\n]/, 1)
  const [separator = ','] = SEPARATORS.toSorted((a, b) => head.split(b).length - head.split(a).length)
  return rowsOf(text, separator)
}
