import type { Slide } from '#shared/classroom/lesson/slides.ts'
import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import { REFLECTION_QUESTIONS } from '#shared/lesson/sheets/reflection/schema.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { texts } from '#text/between-rounds'
import { texts as reflectionTexts } from '#text/lesson/sheets/reflection'
import { ExampleSheetButton } from '../../../components/sheets/editor/example.tsx'

/** Shows what a worksheet asks, and offers the whole sheet with model answers. */
export function SheetNotes({ sheet, question }: Extract<Slide, { kind: 'sheet' }>) {
  if (!isSheetId(sheet)) return null
  const offered = sheet === 'reflection' ? REFLECTION_QUESTIONS : []
  const asked = question === undefined ? offered : offered.slice(question - 1, question)
  return (
    <div class="note sheet-notes">
      <h2 class="frame-label">{texts.sheetAsks}</h2>
      <p>{sheetOf(sheet).text.task}</p>
      {asked.map(id => (
        <p key={id}>{reflectionTexts.questions[id]}</p>
      ))}
      <ExampleSheetButton sheet={sheet} label={texts.sheetExample} />
    </div>
  )
}
