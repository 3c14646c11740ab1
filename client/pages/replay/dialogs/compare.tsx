import { useEffect, useRef, useState } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { Button, FilePicker, Dialog } from '../../../components/index.ts'
import { useTimeSliced } from '../../../components/hooks/use-time-sliced.ts'
import {
  compareMetrics,
  comparisonError,
  describeFirstDifference,
  distinctClusterNames,
} from '../../../model/replay/side-by-side.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { loadRecordingFile, loadRecordingById } from '../load.ts'
import type { LoadState } from '../load.ts'

const texts = all.compare

export interface CompareRoundsDialogProps {
  round: ReplayRound
  id: string | null
  info: RecordingInfo | null
  onClose: () => void
}

function Comparison({ round, other }: { round: ReplayRound; other: ReplayRound }) {
  const rows = useTimeSliced(() => compareMetrics(round, other), [round, other])
  if (rows === null) return <p class="quiet">{texts.counting}</p>
  return (
    <>
      <table class="compared-metrics">
        <thead>
          <tr>
            <td />
            {distinctClusterNames(round, other).map(name => (
              <th scope="col">{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, label, values }) => (
            <tr key={key}>
              <th scope="row">{label}</th>
              {values.map(value => (
                <td>{value ?? texts.nothing}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>{describeFirstDifference(round, other)}</p>
    </>
  )
}

/** Compares the round's results with those of another cluster of the same class, or of a local file. */
export function CompareRoundsDialog({ round, id, info, onClose }: CompareRoundsDialogProps) {
  const [other, setOther] = useState<ReplayRound | null>(null)
  const [statusText, setStatusText] = useState('')
  const running = useRef(new AbortController())
  useEffect(() => () => running.current.abort(), [])
  const handleLoadState = (loading: LoadState): void => {
    if (loading.state !== 'ready') return setStatusText(loading.state === 'idle' ? '' : loading.statusText)
    const error = comparisonError(round, loading.round)
    setOther(error === null ? loading.round : null)
    setStatusText(error ?? '')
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
      <div class="compared" aria-live="polite">
        {other === null ? <p>{texts.description}</p> : <Comparison round={round} other={other} />}
      </div>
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
