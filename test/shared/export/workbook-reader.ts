import { readXlsx } from 'hucre/xlsx'

/** Returns the rows of each sheet of an XLSX file, by the sheet's name. */
export async function readWorkbook(file: Blob): Promise<Record<string, unknown[][]>> {
  const { sheets } = await readXlsx(new Uint8Array(await file.arrayBuffer()))
  return Object.fromEntries(sheets.map(({ name, rows }) => [name, rows]))
}
