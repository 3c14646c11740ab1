import './sheets.css'
import type { SheetWork } from '../../../shared/lesson/sheets/sheet-work.ts'
import { sheetWords } from '../../localized/sheets.ts'
import { NotYours, OriginContext } from './parts/origin.tsx'
import { sheetView } from './views.ts'

/** The body of a worksheet, to be read: what was given beside what was written. `work` is from `readWork`. */
export function FilledSheet({ work }: { work: SheetWork }) {
  const { Paper } = sheetView(work.sheet)
  return (
    <OriginContext.Provider value={work.from}>
      <div class="ws-paper">
        {work.from === null && <NotYours />}
        <Paper given={work.given} answers={work.answers} words={sheetWords(work.sheet)} />
      </div>
    </OriginContext.Provider>
  )
}
