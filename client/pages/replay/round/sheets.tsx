import { useMemo } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { crashPredictions } from '../../../model/replay/predictions.ts'
import { decisionsFrom } from '../../../model/what-if/alternatives.ts'
import { MomentsSheet } from '../panels/bookmark-list.tsx'
import { ExportSheet } from '../panels/export.tsx'
import { ShareSheet } from '../panels/share.tsx'
import { CompareSheet } from '../what-if/compare-sheet.tsx'
import { ComposeSheet } from '../what-if/compose.tsx'
import type { ReplayPageState } from './use-page.ts'

/** Most decisions offered when composing a what-if. */
const DECISIONS_MAX = 8

/** The dialogs that the page can open. */
export type SheetName = 'moments' | 'share' | 'compare' | 'save'

export interface SheetsProps {
  page: ReplayPageState
  open: SheetName | null
  /** The recording's id on the server; null for a local file. */
  id: string | null
  info: RecordingInfo | null
  text: string
  name: string
  onClose: () => void
}

/** Renders the open dialog, and the one for composing a what-if. */
export function Sheets({ page, open, id, info, text, name, onClose }: SheetsProps) {
  const { round, moments, branches, selectedNode, cursor } = page
  const { header } = round.replayed.recording
  const file = useMemo(() => (open === 'share' || open === 'save' ? moments.embedIn(text) : text), [open, text])
  return (
    <>
      {branches.composingAtMs !== null && (
        <ComposeSheet
          round={round}
          atMs={branches.composingAtMs}
          node={selectedNode}
          decisions={decisionsFrom(
            round,
            branches.composingAtMs,
            selectedNode === null ? null : header.nodes.indexOf(selectedNode),
            branches.selfAt,
            DECISIONS_MAX,
          )}
          onDone={branches.finishComposing}
          onClose={() => branches.finishComposing(null)}
        />
      )}
      {open === 'moments' && (
        <MomentsSheet
          bookmarks={moments.bookmarks}
          questions={moments.questions}
          getCrashPredictions={() => crashPredictions(round)}
          nowMs={cursor.nowMs}
          errorText={moments.errorText}
          onToggle={() => moments.toggle(Math.round(cursor.nowMs))}
          onNote={moments.setText}
          onDelete={moments.remove}
          onSeek={cursor.seek}
          onClose={onClose}
        />
      )}
      {open === 'share' && <ShareSheet id={id} info={info} text={file} name={name} onClose={onClose} />}
      {open === 'compare' && (
        <CompareSheet
          round={round}
          id={id}
          info={info}
          onCompare={comparison => {
            onClose()
            branches.setBranch(comparison)
          }}
          onClose={onClose}
        />
      )}
      {open === 'save' && <ExportSheet round={round} text={file} name={name} onClose={onClose} />}
    </>
  )
}
