/** Parses a table that a platform exported, even if a spreadsheet has since re-saved it. */

const SEPARATORS = [',', ';', '\t']

/**
 * Decodes UTF-16 if there is a byte order mark, else UTF-8 if valid, else Windows-1252, which Excel uses for plain
 * "CSV".
 */
function decodeText(bytes: Uint8Array): string {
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
function splitRows(text: string, separator: string): string[][] {
  const rows: string[][] = []
  let row: string[] = []
  let cell = ''
  let isQuoted = false
  for (let index = 0; index <= text.length; index++) {
    const char = text[index]
    if (char === '"' && isQuoted && text[index + 1] === '"') cell += text[++index]
    else if (char === '"' && (isQuoted || cell === '')) isQuoted = !isQuoted
    else if (char !== undefined && (isQuoted || ![separator, '\r', '\n'].includes(char))) cell += char
    else {
      row.push(cell.trim())
      cell = ''
      if (char === separator) continue
      if (row.some(value => value !== '')) rows.push(row)
      row = []
    }
  }
  return rows
}

/** Returns the non-empty rows, with trimmed cells. The separator is the most frequent candidate in the first line. */
export function parseCsv(bytes: Uint8Array): string[][] {
  const text = decodeText(bytes)
  const [firstLine = ''] = text
    .replace(/"[^"]*"/g, '')
    .trimStart()
    .split(/[\r\n]/, 1)
  const [separator = ','] = SEPARATORS.toSorted((a, b) => firstLine.split(b).length - firstLine.split(a).length)
  return splitRows(text, separator)
}
