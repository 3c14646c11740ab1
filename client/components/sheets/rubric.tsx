import './sheets.css'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { criteriaOf, graderCriteriaOf } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { RUBRIC_LEVELS, describeCriterion } from '#shared/lesson/sheets/worksheet.ts'
import { texts } from '#text/sheet'
import { Icon } from '../icon.tsx'
import { DescriptionList } from '../tables.tsx'

/** Shows what a worksheet needs for the levels minimum, target and excellent. */
export function Rubric({ sheet }: { sheet: SheetId }) {
  const { rubric } = sheetOf(sheet).text
  return <DescriptionList class="ws-rubric" items={RUBRIC_LEVELS.map(level => [texts.levels[level], rubric[level]])} />
}

/**
 * Lists the rubric criteria that can be checked automatically, and whether each is met. `isGrading` adds counts of
 * correct answers.
 */
export function RubricChecklist({ work, isGrading = false }: { work: SheetWork; isGrading?: boolean }) {
  const { text } = sheetOf(work.sheet)
  return (
    <ul class="ws-counted" aria-label={texts.counted}>
      {(isGrading ? graderCriteriaOf(work) : criteriaOf(work)).map(count => (
        <li key={count.code} class={count.isMet ? 'is-met' : undefined}>
          <span class="ws-box">{count.isMet && <Icon name="check" />}</span>
          <span>{describeCriterion(text, count)}</span>
          <span class="sr-only">({count.isMet ? texts.met : texts.unmet})</span>
        </li>
      ))}
    </ul>
  )
}
