import './sheets.css'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { getSheetText } from '../../localized/sheets.ts'
import { NotYours, OriginContext } from './parts/origin.tsx'
import { sheetView } from './views.ts'

/**
 * Renders a worksheet read-only: the given data beside the answers. `work` must come from `readWork`. `isGrading` adds
 * corrections or model answers, if the worksheet has them.
 */
export function FilledSheet({ work, isMarking = false }: { work: SheetWork; isMarking?: boolean }) {
  const { Paper } = sheetView(work.sheet)
  return (
    <OriginContext.Provider value={work.from}>
      <div class="ws-paper">
        {work.from === null && <NotYours />}
        <Paper given={work.given} answers={work.answers} text={getSheetText(work.sheet)} isMarking={isMarking} />
      </div>
    </OriginContext.Provider>
  )
}
