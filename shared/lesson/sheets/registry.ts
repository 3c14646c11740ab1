import { fail } from '../../sim/model/assert.ts'
import { explain } from './explain/sheet.ts'
import type { SheetId } from './ids.ts'
import { partitionTable } from './partition-table/sheet.ts'
import { reflection } from './reflection/sheet.ts'
import type { Worksheet } from './worksheet.ts'

/** All worksheets. A new one is a folder, a line here, its offer in `ids.ts`, and its view in the client. */
export const sheets: readonly Worksheet[] = [partitionTable, explain, reflection]

export const sheetOf = (id: SheetId): Worksheet => sheets.find(one => one.id === id) ?? fail(`there is no sheet ${id}`)
