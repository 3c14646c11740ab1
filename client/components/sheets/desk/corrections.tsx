import { useState } from 'preact/hooks'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { isGradeCurrent } from '../../../model/sheets/own-work.ts'
import type { SheetSync } from '../../../model/sheets/keeper.ts'
import { texts } from '../../../texts/sheet.ts'
import { Button } from '../../controls.tsx'
import { Dialog } from '../../sheet.tsx'
import { FilledSheet } from '../filled-sheet.tsx'

/** A button that shows a graded worksheet with its corrections. Renders nothing before grading or after an edit. */
export function Corrections({ store: { work, summary, isDirty } }: { store: SheetSync }) {
  const [isOpen, setOpen] = useState(false)
  if (sheetOf(work.value.sheet).check === undefined) return null
  if (isDirty.value || summary.value === null || !isGradeCurrent(summary.value)) return null
  return (
    <div>
      <Button icon="check" onClick={() => setOpen(true)}>
        {texts.grade.corrections}
      </Button>
      {isOpen && (
        <Dialog title={texts.grade.corrections} closeLabel={texts.close} onClose={() => setOpen(false)}>
          <FilledSheet work={work.value} isGrading />
        </Dialog>
      )}
    </div>
  )
}
