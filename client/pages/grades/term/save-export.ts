// Import this module on demand: it includes the library that writes workbooks.

import { writeWorkbook } from '#shared/export/workbook.ts'
import type { Table } from '#shared/export/workbook.ts'
import { mistakeRows } from '#shared/lesson/mistakes/format.ts'
import { texts } from '#text/lesson/term'
import type { ClassAccess } from '../../../api/http.ts'
import { fetchHistory } from '../../../api/rounds.ts'
import { fileStem } from '../../../storage/document-name.ts'
import { saveFile } from '../../../storage/save-file.ts'

/** Downloads the term's tables and the class's mistakes as one workbook. Resolves to an error text, or to null. */
export async function saveExport(
  access: ClassAccess,
  classTitle: string,
  tables: readonly Table[],
): Promise<string | null> {
  const history = await fetchHistory(access)
  if (!history.ok) return history.reason
  const summaries = history.value.rounds.flatMap(({ summary }) => summary ?? [])
  const workbook = await writeWorkbook([...tables, { name: texts.tables.mistakes, rows: mistakeRows(summaries) }])
  saveFile(`${fileStem(classTitle, [access.code])}.xlsx`, [workbook], workbook.type)
  return null
}
