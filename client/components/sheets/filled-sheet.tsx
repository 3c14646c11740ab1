import './sheets.css'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { sheetWords } from '../../localized/sheets.ts'
import { NotYours, OriginContext } from './parts/origin.tsx'
import { sheetView } from './views.ts'

/**
 * The body of a worksheet, to be read: what was given beside what was written. `work` is from `readWork`. `isMarking`:
 * with corrections or good answers, where the sheet has them.
 */
export function FilledSheet({ work, isMarking = false }: { work: SheetWork; isMarking?: boolean }) {
  const { Paper } = sheetView(work.sheet)
  return (
    <OriginContext.Provider value={work.from}>
      <div class="ws-paper">
        {work.from === null && <NotYours />}
        <Paper given={work.given} answers={work.answers} words={sheetWords(work.sheet)} isMarking={isMarking} />
      </div>
    </OriginContext.Provider>
  )
}
