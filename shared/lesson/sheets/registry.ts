import { fail } from '../../sim/model/assert.ts'
import { detector } from './detector/sheet.ts'
import { explain } from './explain/sheet.ts'
import type { SheetId } from './ids.ts'
import { leaderMap } from './leader-map/sheet.ts'
import { partitionTable } from './partition-table/sheet.ts'
import { reflection } from './reflection/sheet.ts'
import { timestamps } from './timestamps/sheet.ts'
import { timeBudget } from './time-budget/sheet.ts'
import type { Worksheet } from './worksheet.ts'

/** All worksheets. To add one, create its directory, list it here and in `ids.ts`, and add its view in `client/`. */
export const sheets: readonly Worksheet[] = [
  partitionTable,
  timeBudget,
  leaderMap,
  timestamps,
  detector,
  explain,
  reflection,
]

export const sheetOf = (id: SheetId): Worksheet =>
  sheets.find(sheet => sheet.id === id) ?? fail(`there is no sheet ${id}`)
