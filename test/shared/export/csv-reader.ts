/** Parses CSV according to RFC 4180. Throws on malformed input. */
export function readCsv(text: string, separator = ','): string[][] {
  const rows: string[][] = []
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"|([^"${separator}\r\n]*))(${separator}|\r\n)`, 'y')
  for (let row: string[] = []; cell.lastIndex < text.length;) {
    const offset = cell.lastIndex
    const match = cell.exec(text)
    if (match === null) throw new Error(`no cell at ${JSON.stringify(text.slice(offset, offset + 30))}`)
    row.push(match[1]?.replaceAll('""', '"') ?? match[2] ?? '')
    if (match[3] === separator) continue
    rows.push(row)
    row = []
  }
  return rows
}
