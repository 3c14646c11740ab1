import { displayedRound } from '#shared/recording/format.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { FilePicker, Icon, SegmentedControl, TopBar } from '../../../components/index.ts'
import { describeDigest } from '../../../model/replay/replay-text.ts'
import { texts } from '#text/replay'
import { GlossaryText } from '../../play/round/glossary-text.tsx'
import type { ReplayDialogName } from './dialogs.tsx'
import type { ReplayPageState } from './use-page.ts'
import { pathTo } from '../../../link/page/paths.ts'

const glossary = { [texts.digest.word]: texts.digest.means }

export interface RoundTopBarProps {
  page: ReplayPageState
  /** The recording's id on the server; null for a local file. */
  id: string | null
  onSheet: (sheet: ReplayDialogName) => void
  onFile: (file: File) => void
}

/** Shows the round's name and digest status, the node selector and the tool buttons. */
export function RoundTopBar({ page, id, onSheet, onFile }: RoundTopBarProps) {
  const { replayed, mission } = page.round
  const { header } = replayed.recording
  return (
    <TopBar
      left={
        <>
          <h1 class="replay-title">{texts.title}</h1>
          <span class="replay-name" title={texts.seed({ seed: header.seed })}>
            {texts.which({ cluster: header.cluster, round: displayedRound(header), mission: mission.title })}
            {header.whatIf !== undefined && (
              <b> {texts.whatIfOf({ clock: formatClock(header.whatIf.fromMs), text: header.whatIf.description })}</b>
            )}
          </span>
          <span
            class="replay-digest"
            data-digest={replayed.digest}
            data-digest-ok={replayed.digestOk}
            data-facts={replayed.facts.length}
          >
            {replayed.digestOk && replayed.digestsCompared > 0 && <Icon name="check" sizePx={16} />}
            <span>
              <GlossaryText text={describeDigest(replayed)} glossary={glossary} />
            </span>
          </span>
        </>
      }
      right={
        <>
          <span class="quiet replay-look">{texts.viewpoint}</span>
          <SegmentedControl
            label={texts.viewpoint}
            value={page.selectedNode ?? ''}
            onChange={value => page.setSelectedNode(value === '' ? null : value)}
            options={[{ value: '', label: texts.all }, ...header.nodes.map(node => ({ value: node, label: node }))]}
          />
          {id !== null && (
            <a class="button replay-tool" href={pathTo(`/report/${id}`)} target="_blank" rel="noopener">
              {texts.tools.report}
            </a>
          )}
          <DialogButton label={texts.tools.compare} onClick={() => onSheet('compare')} />
          <DialogButton label={texts.links.button} onClick={() => onSheet('share')} />
          <DialogButton label={texts.save.button} onClick={() => onSheet('save')} />
          <button type="button" class="button replay-tool" onClick={page.toggleProjector}>
            {texts.projector.button}
          </button>
          <FilePicker label={texts.open.other} kind="button replay-tool" onFile={onFile} />
        </>
      }
    />
  )
}

function DialogButton({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <button type="button" class="button replay-tool" aria-haspopup="dialog" onClick={onClick}>
      {label}
    </button>
  )
}
