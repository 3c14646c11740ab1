// Writes tables as one XLSX file. Its cells have types, so unlike CSV it opens alike in every locale, and a spreadsheet
// never takes a student's text for a formula or a date.

import { writeXlsx } from 'hucre/xlsx'

/** Null is an empty cell. */
export type Cell = string | number | null

/** A sheet of a workbook. Its first row has the headings. */
export interface Table {
  name: string
  rows: Cell[][]
}

const MEDIA_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'

/** Returns a workbook with a sheet for each table. The headings and the first column stay in view. */
export async function writeWorkbook(tables: readonly Table[]): Promise<Blob> {
  const sheets = tables.map(({ name, rows }) => ({
    name,
    rows,
    columns: (rows[0] ?? []).map(() => ({ autoWidth: true })),
    freezePane: { rows: 1, columns: 1 },
  }))
  return new Blob([new Uint8Array(await writeXlsx({ sheets }))], { type: MEDIA_TYPE })
}
