import type { SheetId } from '../../../shared/lesson/sheets/ids.ts'
import { fail } from '../../../shared/sim/model/assert.ts'
import type { SheetView } from './parts/view.ts'
import { explainView } from './views/explain.tsx'
import { partitionTableView } from './views/partition-table.tsx'
import { reflectionView } from './views/reflection.tsx'

const views: readonly SheetView[] = [partitionTableView, explainView, reflectionView]

/** How a worksheet is drawn. */
export const sheetView = (id: SheetId): SheetView => views.find(one => one.id === id) ?? fail(`${id} has no view`)
