import { useState } from 'preact/hooks'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { texts } from '#text/sheet'
import { Button } from '../../controls.tsx'
import { Dialog } from '../../dialog.tsx'
import { FilledSheet } from '../filled-sheet.tsx'

function exampleOf(sheet: SheetId): SheetWork {
  const { examplePrefill, exampleAnswers, text } = sheetOf(sheet)
  return { sheet, from: null, given: examplePrefill, answers: exampleAnswers(text.example) }
}

/** A button that opens a worksheet with model answers. */
export function ExampleSheetButton({ sheet, label = texts.example }: { sheet: SheetId; label?: string }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button icon="book" opensDialog onClick={() => setOpen(true)}>
        {label}
      </Button>
      {isOpen && (
        <Dialog name="example-sheet" title={texts.exampleTitle} closeLabel={texts.close} onClose={() => setOpen(false)}>
          <FilledSheet work={exampleOf(sheet)} />
        </Dialog>
      )}
    </>
  )
}
