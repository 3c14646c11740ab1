import { useEffect, useMemo, useState } from 'preact/hooks'
import { ProgressNotice } from '../../components/notice.tsx'
import { FogPanel, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import type { ListedStint, RecordingInfo } from '#shared/wire/recording-info.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { texts } from '#text/replay'
import { HAND_OVER_PARAM, loadHandedOverRecording } from '../../storage/hand-over.ts'
import {
  loadRecordingById,
  loadRecordingFile,
  loadRecordingText,
  loadSubmittedAttempt,
  recordingIdFromPath,
} from './load.ts'
import type { LoadState } from './load.ts'
import type { ComponentChildren } from 'preact'
import { RoundPage } from './round.tsx'
import { hasStoredAccount, StoredRoundPage } from './stored-round.tsx'
import { replayFragment } from '../../model/replay/address.ts'
import { Projection } from '../../model/replay/projection.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { fetchDetails } from './load-class-recording.ts'
import { replaceUrl } from '../../storage/history-entry.ts'
import { parseAttemptQuery } from '../../navigation/attempt-address.ts'
import { currentPath, pathTo } from '../../navigation/paths.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import { OpenRecording, useLatestLoad } from './open-recording.tsx'

/** Progress text appears only after this delay, so that fast loads do not flash it. */
const PROGRESS_DELAY_MS = 400

/** Replaces metadata that failed to load. It hides every student's answers, whereas null would show them all. */
const ANONYMOUS: RecordingInfo = { viewer: 'anyone', clusters: [], seats: [] }

/** Returns the metadata of a round that was handed over, if the user played a node in it. */
function ownRoundInfo({ replayed }: ReplayRound, ownNode: string | null): RecordingInfo | null {
  const seats = replayed.recording.header.nodes.map(node => ({ node, name: null, isOwn: node === ownNode }))
  return seats.some(({ isOwn }) => isOwn) ? { viewer: 'student', clusters: [], seats } : null
}

/** The replay page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const [loading, startLoading] = useLatestLoad<LoadState>({ state: 'idle' })
  // Null once a local file has replaced the server's recording.
  const [request, setRequest] = useState<{ id: string } | null>(null)
  const details = useLoaded(() => (request === null ? undefined : fetchDetails(request.id)), [request])
  const [ownNode, setOwnNode] = useState(() => new URLSearchParams(location.search).get(HAND_OVER_PARAM))
  const [attemptInfo, setAttemptInfo] = useState<RecordingInfo | null>(null)
  // Also set if the round has failed to load, so that a stored score and its answers can be shown without it.
  const info = details === null ? attemptInfo : (details.info ?? ANONYMOUS)
  const featured = details?.featured ?? null
  const projection = useMemo(() => new Projection(), [])
  const openId = (): void => {
    const id = recordingIdFromPath(currentPath())
    const attempt = id === null ? parseAttemptQuery(location.search) : null
    if (attempt !== null)
      startLoading((onState, signal) => loadSubmittedAttempt(attempt, setAttemptInfo, onState, signal))
    if (id === null) return
    setRequest({ id })
    startLoading((onState, signal) => loadRecordingById(id, onState, signal))
  }
  // The page stays, so that a projector goes on following it.
  const openRecording = (id: string, listed?: ListedStint): void => {
    replaceUrl(pathTo(`/replay/${id}${replayFragment({ node: listed?.node, stint: listed?.stint })}`))
    openId()
  }
  const openFile = (file: File): void => {
    // The fragment names a moment of the previous recording.
    if (loading.state === 'ready') replaceUrl(location.pathname + location.search)
    setRequest(null)
    setOwnNode(null)
    setAttemptInfo(null)
    startLoading((onState, signal) => loadRecordingFile(file, onState, signal))
  }

  useEffect(() => {
    const isHandedOver =
      recordingIdFromPath(currentPath()) === null && new URLSearchParams(location.search).has(HAND_OVER_PARAM)
    const handoffText = isHandedOver ? loadHandedOverRecording() : null
    if (handoffText === null) openId()
    else startLoading((onState, signal) => loadRecordingText(handoffText, 'netsplit.jsonl', onState, signal))
  }, [])
  useFileDrop(openFile)
  // A page without a round has no button that would take the previous one off the projector.
  useEffect(() => void (loading.state === 'failed' && projection.stop()), [loading.state])
  useWindowEvent('pagehide', () => projection.state.value === 'here' || projection.stop())

  const isFinal = loading.state === 'ready' || (loading.state === 'failed' && !loading.canRetry)
  if (isFinal && request !== null && details === null) return <LoadingPage text={texts.replaying({ percent: 100 })} />
  switch (loading.state) {
    case 'fetching':
    case 'replaying':
      return <LoadingPage text={loading.statusText} />
    case 'idle':
    case 'failed':
      if (isFinal && hasStoredAccount({ info, featured })) return <StoredRoundPage info={info} featured={featured} />
      return (
        <CardPage>
          <OpenRecording
            texts={{ ...texts.open, again: texts.failed.again }}
            failure={loading.state === 'failed' ? loading : null}
            failureClass="replay-failure"
            onRetry={openId}
            onFile={openFile}
          />
        </CardPage>
      )
    case 'ready':
      return (
        <RoundPage
          key={loading.loadCount}
          round={loading.round}
          id={loading.id}
          info={info ?? ownRoundInfo(loading.round, ownNode)}
          featured={featured}
          text={loading.text}
          name={loading.name}
          projection={projection}
          onFile={openFile}
          onRecording={openRecording}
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
  return <CardPage isBusy>{showsProgress && <ProgressNotice text={text} />}</CardPage>
}

function CardPage({ isBusy, children }: { isBusy?: true; children: ComponentChildren }) {
  return (
    <div class="replay-plain">
      <TopBar left={<b>{texts.title}</b>} />
      <FogPanel>
        <main class="replay-card" aria-busy={isBusy}>
          {children}
        </main>
      </FogPanel>
    </div>
  )
}
