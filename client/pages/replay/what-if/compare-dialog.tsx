import { useEffect, useRef, useState } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { Button, FilePicker, Dialog } from '../../../components/index.ts'
import { compareRounds } from '../../../model/what-if/round-comparison.ts'
import type { RoundComparison } from '../../../model/what-if/round-comparison.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { loadRecordingFile, loadRecordingById } from '../load.ts'
import type { LoadState } from '../load.ts'

const texts = all.compare

export interface CompareRoundsDialogProps {
  round: ReplayRound
  id: string | null
  info: RecordingInfo | null
  onCompare: (comparison: RoundComparison) => void
  onClose: () => void
}

/** Chooses a round to compare with: another cluster of the same class, or a local file. */
export function CompareRoundsDialog({ round, id, info, onCompare, onClose }: CompareRoundsDialogProps) {
  const [statusText, setStatusText] = useState('')
  const running = useRef(new AbortController())
  useEffect(() => () => running.current.abort(), [])
  const handleLoadState = (loading: LoadState): void => {
    if (loading.state !== 'ready') return setStatusText(loading.state === 'idle' ? '' : loading.statusText)
    const result = compareRounds(round, loading.round)
    if (result.ok) onCompare(result.comparison)
    else setStatusText(result.error)
  }
  const load = (start: (onState: (state: LoadState) => void, signal: AbortSignal) => Promise<void>): void => {
    running.current.abort()
    running.current = new AbortController()
    void start(handleLoadState, running.current.signal)
  }
  const others = (info?.clusters ?? [])
    .filter(cluster => cluster.id !== id)
    .toSorted((a, b) => Number(b.sameSeed) - Number(a.sameSeed))
  return (
    <Dialog name="compare" title={texts.head} closeLabel={texts.close} onClose={onClose}>
      <p>{texts.description}</p>
      {others.length > 0 && (
        <ul class="compare-list">
          {others.map(cluster => (
            <li key={cluster.id}>
              <Button onClick={() => load((onState, signal) => loadRecordingById(cluster.id, onState, signal))}>
                {cluster.name}
              </Button>
              <span class="quiet">{cluster.sameSeed ? texts.same : texts.differs}</span>
            </li>
          ))}
        </ul>
      )}
      <FilePicker
        label={texts.file}
        kind="button"
        onFile={file => load((onState, signal) => loadRecordingFile(file, onState, signal))}
      />
      <p role="status">{statusText}</p>
    </Dialog>
  )
}
