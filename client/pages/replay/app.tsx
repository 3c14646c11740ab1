import { useEffect, useRef, useState } from 'preact/hooks'
import { Button, FogPanel, Notice, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import { texts } from '../../texts/replay.ts'
import { HANDED_OVER, handedOver } from '../../link/storage/hand-over.ts'
import { idOf, loadFile, loadId, loadText } from './load.ts'
import type { Loading } from './load.ts'
import { Open } from './open.tsx'
import { RoundPage } from './round/round.tsx'
import { ownPath } from '../../link/page/paths.ts'

/** Progress text appears only after this delay, so that fast loads do not flash it. */
const PROGRESS_DELAY_MS = 400

/** The replay page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const id = idOf(ownPath())
  const [loading, setLoading] = useState<Loading>({ state: 'idle' })
  const running = useRef<AbortController | null>(null)
  const begin = (load: (onState: (now: Loading) => void, signal: AbortSignal) => Promise<void>): void => {
    running.current?.abort()
    const mine = new AbortController()
    running.current = mine
    void load(now => {
      if (running.current === mine) setLoading(now)
    }, mine.signal)
  }
  const openId = (): void => {
    if (id !== null) begin((onState, signal) => loadId(id, onState, signal))
  }
  const openFile = (file: File): void => begin((onState, signal) => loadFile(file, onState, signal))

  useEffect(() => {
    const handed = id === null && location.search.startsWith(HANDED_OVER) ? handedOver() : null
    if (handed === null) openId()
    else begin((onState, signal) => loadText(handed, 'netsplit.jsonl', onState, signal))
    return () => running.current?.abort()
  }, [])
  useFileDrop(openFile)

  switch (loading.state) {
    case 'idle':
      return <Open onFile={openFile} />
    case 'fetching':
    case 'replaying':
      return <Waiting text={loading.statusText} />
    case 'failed':
      return <FailedPage text={loading.statusText} onFile={openFile} {...(loading.retry ? { onRetry: openId } : {})} />
    case 'ready':
      return (
        <RoundPage
          key={loading.opened}
          round={loading.round}
          id={loading.id}
          text={loading.text}
          name={loading.name}
          onFile={openFile}
        />
      )
  }
}

function Waiting({ text }: { text: string }) {
  const [late, setLate] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), PROGRESS_DELAY_MS)
    return () => clearTimeout(timer)
  }, [])
  return (
    <div class="replay-plain">
      <TopBar left={<b>{texts.title}</b>} />
      <FogPanel>
        <main class="replay-card" aria-busy="true">
          {late && <Notice>{text}</Notice>}
        </main>
      </FogPanel>
    </div>
  )
}

function FailedPage({ text, onFile, onRetry }: { text: string; onFile: (file: File) => void; onRetry?: () => void }) {
  return (
    <Open
      onFile={onFile}
      failure={
        <Notice
          kind="info"
          {...(onRetry === undefined
            ? {}
            : {
                action: (
                  <Button icon="again" onClick={onRetry}>
                    {texts.failed.again}
                  </Button>
                ),
              })}
        >
          <b>{text}</b>
        </Notice>
      }
    />
  )
}
