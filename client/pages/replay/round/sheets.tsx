import { useMemo } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/about.ts'
import { foreseenIn } from '../../../model/replay/predictions.ts'
import { decisionsFrom } from '../../../model/what-if/alternatives.ts'
import { Moments } from '../panels/bookmark-list.tsx'
import { Export } from '../panels/export.tsx'
import { ShareSheet } from '../panels/share.tsx'
import { Compare } from '../what-if/compare.tsx'
import { Compose } from '../what-if/compose.tsx'
import type { Page } from './use-page.ts'

/** Most decisions offered when composing a what-if. */
const DECISIONS_SHOWN = 8

/** The dialogs that the page can open. */
export type SheetName = 'moments' | 'share' | 'compare' | 'save'

export interface SheetsProps {
  page: Page
  open: SheetName | null
  /** The recording's id on the server; null for a local file. */
  id: string | null
  about: RecordingInfo | null
  text: string
  name: string
  onClose: () => void
}

/** Renders the open dialog, and the one for composing a what-if. */
export function Sheets({ page, open, id, about, text, name, onClose }: SheetsProps) {
  const { round, moments, branches, picked, cursor } = page
  const { header } = round.replayed.recording
  const file = useMemo(() => (open === 'share' || open === 'save' ? moments.inFile(text) : text), [open, text])
  return (
    <>
      {branches.composing !== null && (
        <Compose
          round={round}
          atMs={branches.composing}
          node={picked}
          decisions={decisionsFrom(
            round,
            branches.composing,
            picked === null ? null : header.nodes.indexOf(picked),
            branches.selfAt,
            DECISIONS_SHOWN,
          )}
          onDone={branches.composed}
          onClose={() => branches.composed(null)}
        />
      )}
      {open === 'moments' && (
        <Moments
          bookmarks={moments.bookmarks}
          questions={moments.questions}
          foreseen={() => foreseenIn(round)}
          nowMs={cursor.nowMs}
          errorText={moments.errorText}
          onToggle={() => moments.toggle(Math.round(cursor.nowMs))}
          onNote={moments.note}
          onDelete={moments.remove}
          onGo={cursor.seek}
          onClose={onClose}
        />
      )}
      {open === 'share' && <ShareSheet id={id} about={about} text={file} name={name} onClose={onClose} />}
      {open === 'compare' && (
        <Compare
          round={round}
          id={id}
          about={about}
          onBeside={beside => {
            onClose()
            branches.setBranch(beside)
          }}
          onClose={onClose}
        />
      )}
      {open === 'save' && <Export round={round} text={file} name={name} onClose={onClose} />}
    </>
  )
}
