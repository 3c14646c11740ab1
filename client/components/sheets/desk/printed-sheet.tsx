import './printed-sheet.css'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { stopOf, wordsOf } from '../../../localized/course.ts'
import { sheetWords } from '../../../localized/sheets.ts'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/sheet.ts'
import { Wordmark } from '../../stage/brand.tsx'
import { FilledSheet } from '../filled-sheet.tsx'
import { Lines } from '../parts/fields.tsx'
import { Rubric } from '../rubric.tsx'

/** What the field calls the subject of a mission; its id, for one that this version does not know. */
export function missionName(id: string): string {
  const stop = stopOf(id)
  return stop === undefined ? id : wordsOf(stop).name
}

/** A worksheet on a page of A4. No screen shows it; what has the class `ws-screen` is not printed. */
export function PrintedSheet({ work, name = '' }: { work: SheetWork; name?: string }) {
  const { sheet, from } = work
  return (
    <article class="ws-printed" data-theme="light">
      <header>
        <Wordmark sizePx={22} />
        {from !== null && <small>{texts.paper.round(`${missionName(from.mission)}.`, from.round, from.node)}</small>}
      </header>
      <h2>{sheetTitle(sheet, language)}</h2>
      <p>{sheetWords(sheet).task}</p>
      <div class="ws-signed">
        <Lines label={texts.paper.name} text={name} />
        <Lines label={texts.paper.date} text="" />
      </div>
      <FilledSheet work={work} />
      <Rubric sheet={sheet} />
    </article>
  )
}
