import { formatClock } from '#shared/i18n/format.ts'
import { FilePick, Icon, Segmented, TopBar } from '../../../components/index.ts'
import { describeDigest } from '../../../model/replay/replay-words.ts'
import { texts } from '../../../texts/replay.ts'
import { Glossed } from '../../play/round/glossed.tsx'
import type { SheetName } from './sheets.tsx'
import type { Page } from './use-page.ts'
import { pathTo } from '../../../link/page/paths.ts'

const glossary = { [texts.digest.word]: texts.digest.means }

export interface RoundTopProps {
  page: Page
  /** The recording's id on the server; null for a local file. */
  id: string | null
  onSheet: (sheet: SheetName) => void
  onFile: (file: File) => void
}

/** Shows the round's name and digest status, the node selector and the tool buttons. */
export function RoundTop({ page, id, onSheet, onFile }: RoundTopProps) {
  const { replayed, mission } = page.round
  const { header } = replayed.recording
  return (
    <TopBar
      left={
        <>
          <h1 class="replay-title">{texts.title}</h1>
          <span class="replay-name" title={texts.seed(header.seed)}>
            {texts.which(header.cluster, header.round, mission.title)}
            {header.whatIf !== undefined && (
              <b> {texts.whatIfOf(formatClock(header.whatIf.fromMs), header.whatIf.words)}</b>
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
              <Glossed text={describeDigest(replayed)} glossary={glossary} />
            </span>
          </span>
        </>
      }
      right={
        <>
          <span class="quiet replay-look">{texts.lookAt}</span>
          <Segmented
            label={texts.lookAt}
            value={page.picked ?? ''}
            onChange={value => page.setPicked(value === '' ? null : value)}
            options={[{ value: '', label: texts.all }, ...header.nodes.map(node => ({ value: node, label: node }))]}
          />
          {id !== null && (
            <a class="button replay-tool" href={pathTo(`/report/${id}`)} target="_blank" rel="noopener">
              {texts.tools.report}
            </a>
          )}
          <Tool label={texts.tools.compare} onClick={() => onSheet('compare')} />
          <Tool label={texts.links.button} onClick={() => onSheet('share')} />
          <Tool label={texts.save.button} onClick={() => onSheet('save')} />
          <Tool label={texts.projector.button} onClick={page.toggleProjector} />
          <FilePick label={texts.open.other} kind="button replay-tool" onFile={onFile} />
        </>
      }
    />
  )
}

function Tool({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <button type="button" class="button replay-tool" onClick={onClick}>
      {label}
    </button>
  )
}
