import './sheets.css'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { ExampleBadge, SheetOriginContext } from './parts/origin.tsx'
import { sheetView } from './views.ts'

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
