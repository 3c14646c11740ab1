import './sheets.css'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { ExampleBadge, SheetOriginContext } from './parts/origin.tsx'
import type { SheetView } from './parts/view.ts'
import { detectorView } from './views/detector.tsx'
import { explainView } from './views/explain.tsx'
import { leaderMapView } from './views/leader-map.tsx'
import { partitionTableView } from './views/partition-table.tsx'
import { reflectionView } from './views/reflection.tsx'
import { timestampsView } from './views/timestamps.tsx'
import { timeBudgetView } from './views/time-budget.tsx'
import { ErrorBoundary } from '../error-boundary.tsx'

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
const sheetView = (id: SheetId): SheetView => views.find(view => view.id === id) ?? fail(`${id} has no view`)

/**
 * Renders a worksheet read-only: the given data beside the answers. `work` must come from `readWork`. `isGrading` adds
 * corrections or model answers, if the worksheet has them.
 */
export function FilledSheet({ work, isGrading = false }: { work: SheetWork; isGrading?: boolean }) {
  const { Paper } = sheetView(work.sheet)
  return (
    <SheetOriginContext.Provider value={work.from}>
      <div class="ws-paper">
        {work.from === null && <ExampleBadge />}
        <Paper problem={work.given} answers={work.answers} text={sheetOf(work.sheet).text} isGrading={isGrading} />
      </div>
    </SheetOriginContext.Provider>
  )
}

/**
 * Renders a worksheet's editable body. `work` must come from `beginWork` or `readWork`. Calls `onChange` on each
 * keystroke.
 */
export function SheetForm({ work, onChange }: { work: SheetWork; onChange: (work: SheetWork) => void }) {
  const { Form } = sheetView(work.sheet)
  return (
    <SheetOriginContext.Provider value={work.from}>
      <div class="ws-form">
        <ErrorBoundary>
          <Form
            problem={work.given}
            answers={work.answers}
            text={sheetOf(work.sheet).text}
            onChange={answers => onChange({ ...work, answers })}
          />
        </ErrorBoundary>
      </div>
    </SheetOriginContext.Provider>
  )
}
