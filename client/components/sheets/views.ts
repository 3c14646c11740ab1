import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { SheetView } from './parts/view.ts'
import { detectorView } from './views/detector/view.tsx'
import { explainView } from './views/explain.tsx'
import { leaderMapView } from './views/leader-map/view.tsx'
import { partitionTableView } from './views/partition-table.tsx'
import { reflectionView } from './views/reflection.tsx'
import { timestampsView } from './views/timestamps/view.tsx'
import { timeBudgetView } from './views/time-budget/view.tsx'

const views: readonly SheetView[] = [
  partitionTableView,
  timeBudgetView,
  leaderMapView,
  timestampsView,
  detectorView,
  explainView,
  reflectionView,
]

/** Returns a worksheet's components. Throws if it has none. */
export const sheetView = (id: SheetId): SheetView => views.find(view => view.id === id) ?? fail(`${id} has no view`)
