import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { texts } from '#text/sheet'
import { DialogButton } from '../../dialog.tsx'
import { FilledSheet } from '../views.tsx'

function ExampleSheet({ sheet }: { sheet: SheetId }) {
  const { examplePrefill, exampleAnswers, text } = sheetOf(sheet)
  return <FilledSheet work={{ sheet, from: null, given: examplePrefill, answers: exampleAnswers(text.example) }} />
}

/** A button that opens a worksheet with model answers. */
export function ExampleSheetButton({ sheet, label = texts.example }: { sheet: SheetId; label?: string }) {
  return (
    <DialogButton name="example-sheet" icon="book" text={label} title={texts.exampleTitle}>
      <ExampleSheet sheet={sheet} />
    </DialogButton>
  )
}
