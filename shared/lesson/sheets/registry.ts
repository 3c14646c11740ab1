import { fail } from '../../sim/model/assert.ts'
import { detectorWorksheet } from './detector/sheet.ts'
import { explainWorksheet } from './explain/sheet.ts'
import type { SheetId } from './ids.ts'
import { leaderMapWorksheet } from './leader-map/sheet.ts'
import { partitionTableWorksheet } from './partition-table/sheet.ts'
import { reflectionWorksheet } from './reflection/sheet.ts'
import { timestampsWorksheet } from './timestamps/sheet.ts'
import { timeBudgetWorksheet } from './time-budget/sheet.ts'
import type { Worksheet } from './worksheet.ts'

/** All worksheets. To add one, create its directory, list it here and in `ids.ts`, and add its view in `client/`. */
export const sheets: readonly Worksheet[] = [
  partitionTableWorksheet,
  timeBudgetWorksheet,
  leaderMapWorksheet,
  timestampsWorksheet,
  detectorWorksheet,
  explainWorksheet,
  reflectionWorksheet,
]

export const sheetOf = (id: SheetId): Worksheet =>
  sheets.find(sheet => sheet.id === id) ?? fail(`there is no sheet ${id}`)
