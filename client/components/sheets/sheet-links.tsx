import './sheet-links.css'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { texts } from '#text/sheet'

export interface SheetLinksProps {
  /** The mission just played, whose topic's worksheet gets its own link. Null links only to the list. */
  mission: string | null
  /** Returns the URL of a worksheet, or of the list. */
  pathOf: (sheet?: SheetId) => string
  /** Runs before a link is followed. */
  onFollow?: () => void
}

/** Links to the worksheets, each in a new tab. Does not load them. */
export function SheetLinks({ mission, pathOf, onFollow }: SheetLinksProps) {
  const topicSheet = mission === null ? undefined : findTopic(mission)?.sheet
  const suggested = topicSheet === undefined ? [] : [topicSheet]
  return (
    <p class="ws-links">
      {suggested.length > 0 && <span class="quiet">{texts.ofRound}:</span>}
      {[...suggested, undefined].map(sheet => (
        // With `rel="opener"` the new tab can read the recording that this tab hands over.
        <a key={sheet} href={pathOf(sheet)} target="_blank" rel="opener" onClick={onFollow}>
          {sheet === undefined ? (suggested.length > 0 ? texts.all : texts.sheets) : sheetTitle(sheet)}
        </a>
      ))}
    </p>
  )
}
