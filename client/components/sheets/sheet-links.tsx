import './sheet-links.css'
import { sheetsAfter, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { language } from '../../texts/language.ts'
import { texts } from '../../texts/sheet.ts'

export interface SheetLinksProps {
  /** The mission that was just played: the sheet that suits it best is named. Null for the list alone. */
  mission: string | null
  /** The address of a sheet, or of the list. */
  pathOf: (sheet?: SheetId) => string
  /** Runs before a link is followed. */
  onFollow?: () => void
}

/** The ways to the worksheets, each in a new tab. It loads no sheet. */
export function SheetLinks({ mission, pathOf, onFollow }: SheetLinksProps) {
  const named = mission === null ? [] : sheetsAfter(mission).slice(0, 1)
  return (
    <p class="ws-links">
      {named.length > 0 && <span class="quiet">{texts.ofRound}:</span>}
      {[...named, undefined].map(sheet => (
        // A tab that knows its opener takes along what this one keeps for itself.
        <a key={sheet} href={pathOf(sheet)} target="_blank" rel="opener" onClick={onFollow}>
          {sheet === undefined ? (named.length > 0 ? texts.all : texts.sheets) : sheetTitle(sheet, language)}
        </a>
      ))}
    </p>
  )
}
