import './sheets.css'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { countsOf, markersCountsOf } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { RUBRIC_LEVELS } from '#shared/lesson/sheets/worksheet.ts'
import { sheetWords } from '../../localized/sheets.ts'
import { texts } from '../../texts/sheet.ts'
import { Icon } from '../icon.tsx'

/** What a sheet needs for minimum, target and excellent. */
export function Rubric({ sheet }: { sheet: SheetId }) {
  const { rubric } = sheetWords(sheet)
  return (
    <dl class="ws-rubric">
      {RUBRIC_LEVELS.map(level => (
        <div key={level}>
          <dt>{texts.levels[level]}</dt>
          <dd>{rubric[level]}</dd>
        </div>
      ))}
    </dl>
  )
}

/** What can be counted on a sheet, each with whether it is met. `isMarking`: and how much of it is right. */
export function Counted({ work, isMarking = false }: { work: SheetWork; isMarking?: boolean }) {
  const { counts } = sheetWords(work.sheet)
  return (
    <ul class="ws-counted" aria-label={texts.counted}>
      {(isMarking ? markersCountsOf(work) : countsOf(work)).map(count => (
        <li key={count.code} class={count.isMet ? 'is-met' : undefined}>
          <span class="ws-box">{count.isMet && <Icon name="check" />}</span>
          <span>{counts[count.code]?.(count)}</span>
          <span class="sr-only">({count.isMet ? texts.met : texts.unmet})</span>
        </li>
      ))}
    </ul>
  )
}
