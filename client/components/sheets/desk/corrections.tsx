import { useState } from 'preact/hooks'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { isMarkedAsItStands } from '../../../model/sheets/own-work.ts'
import type { SheetKeeper } from '../../../model/sheets/keeper.ts'
import { texts } from '../../../texts/sheet.ts'
import { Button } from '../../controls.tsx'
import { Sheet as Dialog } from '../../sheet.tsx'
import { FilledSheet } from '../filled-sheet.tsx'

/** A button that shows a graded worksheet with its corrections. Renders nothing before grading or after an edit. */
export function Corrections({ keeper: { work, head, isAhead } }: { keeper: SheetKeeper }) {
  const [isOpen, setOpen] = useState(false)
  if (sheetOf(work.value.sheet).check === undefined) return null
  if (isAhead.value || head.value === null || !isMarkedAsItStands(head.value)) return null
  return (
    <div>
      <Button icon="check" onClick={() => setOpen(true)}>
        {texts.mark.corrections}
      </Button>
      {isOpen && (
        <Dialog title={texts.mark.corrections} closeLabel={texts.close} onClose={() => setOpen(false)}>
          <FilledSheet work={work.value} isMarking />
        </Dialog>
      )}
    </div>
  )
}
