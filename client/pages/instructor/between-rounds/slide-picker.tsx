import { useState } from 'preact/hooks'
import type { Slide } from '#shared/classroom/session/slides.ts'
import { CONCEPT_CARD_IDS } from '#shared/lesson/cards/ids.ts'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { texts } from '#text/session'
import { Button, Select } from '../../../components/index.ts'
import { conceptCardName, sheetName } from '../session/names.ts'
import { SHEET_MINUTES_DEFAULT } from '#shared/classroom/session/plan.ts'

const t = texts.choose

/**
 * Projects a card or worksheet only when its button is pressed. Otherwise arrow keys in the list would project every
 * entry.
 */
export function SlidePicker({ onShow }: { onShow(slide: Slide): void }) {
  const [card, setCard] = useState<string>(CONCEPT_CARD_IDS[0] ?? '')
  const [sheet, setSheet] = useState<string>(SHEET_IDS[0] ?? '')
  return (
    <div class="instructor-row slide-picker">
      <Select
        class="field"
        label={texts.edit.card}
        value={card}
        options={CONCEPT_CARD_IDS}
        nameOf={conceptCardName}
        onChange={setCard}
      />
      <Button onClick={() => onShow({ kind: 'card', card })}>{t.card}</Button>
      <Select
        class="field"
        label={texts.edit.sheet}
        value={sheet}
        options={SHEET_IDS}
        nameOf={sheetName}
        onChange={setSheet}
      />
      <Button onClick={() => onShow({ kind: 'sheet', sheet, minutes: SHEET_MINUTES_DEFAULT })}>{t.sheet}</Button>
    </div>
  )
}
