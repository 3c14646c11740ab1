import { useEffect, useRef, useState } from 'preact/hooks'
import { ProgressNotice } from '../../components/notice.tsx'
import { Button, FilePicker, FogPanel, Notice, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import { texts } from '#text/replay'
import { HAND_OVER_PARAM, loadHandedOverRecording } from '../../link/storage/hand-over.ts'
import { loadRecordingById, loadRecordingFile, loadRecordingText, recordingIdFromPath } from './load.ts'
import type { LoadState } from './load.ts'
import type { ComponentChildren } from 'preact'
import { RoundPage } from './round.tsx'
import { StoredStoryView } from './story.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { fetchRecordingInfo } from '../../link/api/recording-info.ts'
import { formatStories } from '../../localized/stories.ts'
import { replaceUrl } from '../../link/page/history-entry.ts'
import { currentPath } from '../../link/page/paths.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'

/** Offers to open a local recording. */
function OpenFilePage({ onFile, failure }: { onFile: (file: File) => void; failure?: ComponentChildren }) {
  return (
    <div class="replay-plain">
      <TopBar left={<b>{texts.title}</b>} />
      <FogPanel>
        <main class="replay-card">
          {failure !== undefined && (
            <div role="alert" class="replay-failure">
              {failure}
            </div>
          )}
          <h1>{texts.open.title}</h1>
          <p class="quiet">{texts.open.description}</p>
          <FilePicker label={texts.open.button} kind="button button-primary" onFile={onFile} />
          <p class="quiet">{texts.open.drop}</p>
        </main>
      </FogPanel>
    </div>
  )
}

/** Progress text appears only after this delay, so that fast loads do not flash it. */
const PROGRESS_DELAY_MS = 400

/** Fetches a recording's metadata, and the story that its class discussed. Never rejects. */
async function fetchDetails(id: string) {
  const info = await fetchRecordingInfo(id)
  const [featured = null] = await formatStories(info?.story ? [info.story] : []).catch(() => [])
  return { info, featured }
}

/** The replay page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const id = recordingIdFromPath(currentPath())
  const [loading, setLoading] = useState<LoadState>({ state: 'idle' })
  // Null once a local file has replaced the server's recording.
  const [request, setRequest] = useState<{ id: string } | null>(null)
  const details = useLoaded(() => (request === null ? undefined : fetchDetails(request.id)), [request])
  const running = useRef<AbortController | null>(null)
  const startLoading = (load: (onState: (next: LoadState) => void, signal: AbortSignal) => Promise<void>): void => {
    running.current?.abort()
    const controller = new AbortController()
    running.current = controller
    void load(next => {
      if (running.current === controller) setLoading(next)
    }, controller.signal)
  }
  const openId = (): void => {
    if (id === null) return
    setRequest({ id })
    startLoading((onState, signal) => loadRecordingById(id, onState, signal))
  }
  const openFile = (file: File): void => {
    // The fragment names an incident of the previous recording.
    if (loading.state === 'ready') replaceUrl(location.pathname + location.search)
    setRequest(null)
    startLoading((onState, signal) => loadRecordingFile(file, onState, signal))
  }

  useEffect(() => {
    const handoffText =
      id === null && new URLSearchParams(location.search).has(HAND_OVER_PARAM) ? loadHandedOverRecording() : null
    if (handoffText === null) openId()
    else startLoading((onState, signal) => loadRecordingText(handoffText, 'netsplit.jsonl', onState, signal))
    return () => running.current?.abort()
  }, [])
  useFileDrop(openFile)
  // A link to another incident of the same recording does not load the page again.
  const [linkCount, setLinkCount] = useState(0)
  useWindowEvent('hashchange', () => setLinkCount(count => count + 1))

  const isFinal = loading.state === 'ready' || (loading.state === 'failed' && !loading.canRetry)
  if (isFinal && request !== null && details === null) return <LoadingPage text={texts.story.pending} />
  switch (loading.state) {
    case 'idle':
      return <OpenFilePage onFile={openFile} />
    case 'fetching':
    case 'replaying':
      return <LoadingPage text={loading.statusText} />
    case 'failed':
      if (isFinal && details?.featured)
        return (
          <div class="replay">
            <TopBar left={<h1 class="replay-name">{texts.title}</h1>} />
            <main>
              <StoredStoryView story={details.featured} />
            </main>
          </div>
        )
      return (
        <FailedPage text={loading.statusText} onFile={openFile} {...(loading.canRetry ? { onRetry: openId } : {})} />
      )
    case 'ready':
      return (
        <RoundPage
          key={`${loading.loadCount} ${linkCount}`}
          round={loading.round}
          id={loading.id}
          {...details}
          text={loading.text}
          name={loading.name}
          onFile={openFile}
        />
      )
  }
}

function LoadingPage({ text }: { text: string }) {
  const [showsProgress, setShowsProgress] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setShowsProgress(true), PROGRESS_DELAY_MS)
    return () => clearTimeout(timer)
  }, [])
  return (
    <div class="replay-plain">
      <TopBar left={<b>{texts.title}</b>} />
      <FogPanel>
        <main class="replay-card" aria-busy="true">
          {showsProgress && <ProgressNotice text={text} />}
        </main>
      </FogPanel>
    </div>
  )
}

function FailedPage({ text, onFile, onRetry }: { text: string; onFile: (file: File) => void; onRetry?: () => void }) {
  return (
    <OpenFilePage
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
