import { useMemo } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { crashPredictions } from '../../../model/replay/predictions.ts'
import { decisionsFrom } from '../../../model/what-if/alternatives.ts'
import { MomentsDialog } from '../panels/moments-dialog.tsx'
import { ExportRoundDialog } from '../panels/export.tsx'
import { ShareRoundDialog } from '../panels/share.tsx'
import { CompareRoundsDialog } from '../what-if/compare-dialog.tsx'
import { ComposeWhatIfDialog } from '../what-if/compose.tsx'
import type { ReplayPageState } from './use-page.ts'

/** Most decisions offered when composing a what-if. */
const DECISIONS_MAX = 8

/** The dialogs that the page can open. */
export type ReplayDialogName = 'moments' | 'share' | 'compare' | 'save'

export interface ReplayDialogsProps {
  page: ReplayPageState
  open: ReplayDialogName | null
  /** The recording's id on the server; null for a local file. */
  id: string | null
  info: RecordingInfo | null
  text: string
  name: string
  onClose: () => void
}

/** Renders the open dialog, and the one for composing a what-if. */
export function ReplayDialogs({ page, open, id, info, text, name, onClose }: ReplayDialogsProps) {
  const { round, moments, branches, selectedNode, cursor } = page
  const { header } = round.replayed.recording
  const file = useMemo(() => (open === 'share' || open === 'save' ? moments.embedIn(text) : text), [open, text])
  return (
    <>
      {branches.composingAtMs !== null && (
        <ComposeWhatIfDialog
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
        <MomentsDialog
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
      {open === 'share' && <ShareRoundDialog id={id} info={info} text={file} name={name} onClose={onClose} />}
      {open === 'compare' && (
        <CompareRoundsDialog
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
      {open === 'save' && <ExportRoundDialog round={round} text={file} name={name} onClose={onClose} />}
    </>
  )
}
