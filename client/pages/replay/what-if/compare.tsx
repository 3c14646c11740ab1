import { useEffect, useRef, useState } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/about.ts'
import { Button, FilePick, Sheet } from '../../../components/index.ts'
import { compared } from '../../../model/what-if/fork-view.ts'
import type { Beside } from '../../../model/what-if/fork-view.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { loadFile, loadId } from '../load.ts'
import type { Loading } from '../load.ts'

const texts = all.compare

export interface CompareProps {
  round: Round
  id: string | null
  about: RecordingInfo | null
  onBeside: (beside: Beside) => void
  onClose: () => void
}

/** Chooses a round to compare with: another cluster of the same class, or a local file. */
export function Compare({ round, id, about, onBeside, onClose }: CompareProps) {
  const [statusText, setStatusText] = useState('')
  const running = useRef(new AbortController())
  useEffect(() => () => running.current.abort(), [])
  const take = (loading: Loading): void => {
    if (loading.state !== 'ready') return setStatusText(loading.state === 'idle' ? '' : loading.statusText)
    const found = compared(round, loading.round)
    if (found.ok) onBeside(found.beside)
    else setStatusText(found.error)
  }
  const load = (begin: (onState: (now: Loading) => void, signal: AbortSignal) => Promise<void>): void => {
    running.current.abort()
    running.current = new AbortController()
    void begin(take, running.current.signal)
  }
  const others = (about?.clusters ?? [])
    .filter(one => one.id !== id)
    .toSorted((a, b) => Number(b.sameSeed) - Number(a.sameSeed))
  return (
    <Sheet title={texts.head} closeLabel={texts.close} onClose={onClose}>
      <p>{texts.description}</p>
      {others.length > 0 && (
        <ul class="compare-list">
          {others.map(one => (
            <li key={one.id}>
              <Button onClick={() => load((onState, signal) => loadId(one.id, onState, signal))}>{one.name}</Button>
              <span class="quiet">{one.sameSeed ? texts.same : texts.differs}</span>
            </li>
          ))}
        </ul>
      )}
      <FilePick
        label={texts.file}
        kind="button"
        onFile={file => load((onState, signal) => loadFile(file, onState, signal))}
      />
      <p role="status">{statusText}</p>
    </Sheet>
  )
}
