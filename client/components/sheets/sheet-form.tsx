import './sheets.css'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { SheetOriginContext } from './parts/origin.tsx'
import { sheetView } from './views.ts'
import { ErrorBoundary } from '../error-boundary.tsx'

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
