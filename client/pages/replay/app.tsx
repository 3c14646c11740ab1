import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { ProgressNotice } from '../../components/notice.tsx'
import { Button, FogPanel, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import type { ListedStint, RecordingInfo } from '#shared/wire/recording-info.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { texts } from '#text/replay'
import { texts as addressTexts } from '#text/replay-address'
import { currentFragment } from '../../boot/query-copy.ts'
import { loadRecordingById, loadSubmittedAttempt, recordingIdFromPath } from './load.ts'
import type { LoadState } from './load.ts'
import { explainUnusableAddress, loadChosenFile, loadLocalRecording } from './load-local.ts'
import type { ComponentChildren } from 'preact'
import { RoundPage } from './round.tsx'
import { hasStoredAccount, StoredRoundPage } from './stored-round.tsx'
import { replayFragment } from '../../model/replay/address.ts'
import { Projection } from '../../model/replay/projection.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { fetchDetails } from './load-class-recording.ts'
import { replaceUrl } from '../../storage/history-entry.ts'
import { parseAttemptQuery } from '../../navigation/attempt-address.ts'
import { parseLocalQuery } from '../../navigation/local-address.ts'
import { currentPath, pathTo } from '../../navigation/paths.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import { OpenRecording, useLatestLoad } from './open-recording.tsx'

/** Progress text appears only after this delay, so that fast loads do not flash it. */
const PROGRESS_DELAY_MS = 400

/** Replaces metadata that failed to load. It hides every student's answers, whereas null would show them all. */
const ANONYMOUS: RecordingInfo = { viewer: 'anyone', clusters: [], seats: [] }

/** Returns the metadata of a local recording, if its address says that the reader played a node in it. */
function ownRoundInfo({ replayed }: ReplayRound): RecordingInfo | null {
  const ownNode = parseLocalQuery(location.search)?.ownNode
  const seats = replayed.recording.header.nodes.map(node => ({ node, name: null, isOwn: node === ownNode }))
  return seats.some(({ isOwn }) => isOwn) ? { viewer: 'student', clusters: [], seats } : null
}

/** Returns the part of the page's URL that names a recording. */
const recordingAddress = (): string => location.pathname + location.search

/** Returns the heading and the sentence that ask for the file of the round in the page's address. */
function fileRequestTexts(): { title?: string; description?: string } {
  if (parseLocalQuery(location.search) !== null) return addressTexts.needsFile
  return currentFragment().includes('=') ? { description: addressTexts.anyFile } : {}
}

/** The replay page. Loads the recording that its URL names, from the server or the browser's storage, or a file. */
export function App() {
  const [loading, startLoading] = useLatestLoad<LoadState>({ state: 'idle' })
  // Null unless the recording is the server's.
  const [request, setRequest] = useState<{ id: string } | null>(null)
  const details = useLoaded(() => (request === null ? undefined : fetchDetails(request.id)), [request])
  const [attemptInfo, setAttemptInfo] = useState<RecordingInfo | null>(null)
  // Also set if the round has failed to load, so that a stored score and its answers can be shown without it.
  const info = details === null ? attemptInfo : (details.info ?? ANONYMOUS)
  const featured = details?.featured ?? null
  const projection = useMemo(() => new Projection(), [])
  // The latest file, until the page opens an address again.
  const [chosen, setChosen] = useState<{ file: File; isForAddress: boolean } | null>(null)
  const openedAddress = useRef('')
  const isFinal = loading.state === 'ready' || (loading.state === 'failed' && !loading.canRetry)
  const showsRound = loading.state === 'ready' || (isFinal && hasStoredAccount({ info, featured }))
  // Once the round of the address has been shown, a file is another round, and the fragment is not about it.
  const isForAddress = !showsRound && chosen?.isForAddress !== false

  const openAddress = (): void => {
    const id = recordingIdFromPath(currentPath())
    const attempt = parseAttemptQuery(location.search)
    const local = parseLocalQuery(location.search)
    openedAddress.current = recordingAddress()
    setRequest(id === null ? null : { id })
    setAttemptInfo(null)
    setChosen(null)
    startLoading(async (onState, signal) => {
      if (id !== null) return loadRecordingById(id, onState, signal)
      if (attempt !== null) return loadSubmittedAttempt(attempt, setAttemptInfo, onState, signal)
      if (local !== null) return loadLocalRecording(local.checksum, onState, signal)
      const statusText = explainUnusableAddress()
      return onState(statusText === null ? { state: 'idle' } : { state: 'failed', statusText, canRetry: false })
    })
  }
  // The page stays, so that a projector goes on following it.
  const openRecording = (id: string, listed?: ListedStint): void => {
    replaceUrl(pathTo(`/replay/${id}${replayFragment({ node: listed?.node, stint: listed?.stint })}`))
    openAddress()
  }
  const openChosen = (next: NonNullable<typeof chosen>): void => {
    setRequest(null)
    setAttemptInfo(null)
    setChosen(next)
    startLoading(async (onState, signal) => {
      await loadChosenFile(next.file, next.isForAddress, onState, signal)
      if (!signal.aborted) openedAddress.current = recordingAddress()
    })
  }
  const openFile = (file: File): void => openChosen({ file, isForAddress })
  const remedyFor = ({ canRetry, isOtherRound }: Extract<LoadState, { state: 'failed' }>): ComponentChildren =>
    isOtherRound && chosen !== null ? (
      <Button onClick={() => openChosen({ ...chosen, isForAddress: false })}>{addressTexts.openAnyway}</Button>
    ) : (
      canRetry && (
        <Button icon="again" onClick={() => (chosen === null ? openAddress() : openChosen(chosen))}>
          {texts.failed.again}
        </Button>
      )
    )

  useEffect(openAddress, [])
  // Back and Forward between the files of one visit do not load the page again.
  useWindowEvent('popstate', () => openedAddress.current === recordingAddress() || openAddress())
  useFileDrop(openFile)
  // A page without a round has no button that would take the previous one off the projector.
  useEffect(() => void (loading.state === 'failed' && projection.stop()), [loading.state])
  useWindowEvent('pagehide', () => projection.state.value === 'here' || projection.stop())

  if (isFinal && request !== null && details === null) return <LoadingPage text={texts.replaying({ percent: 100 })} />
  switch (loading.state) {
    case 'fetching':
    case 'replaying':
      return <LoadingPage text={loading.statusText} />
    case 'idle':
    case 'failed':
      if (showsRound) return <StoredRoundPage info={info} featured={featured} />
      return (
        <CardPage>
          <OpenRecording
            texts={{ ...texts.open, ...(isForAddress && fileRequestTexts()) }}
            failure={loading.state === 'failed' ? { text: loading.statusText, action: remedyFor(loading) } : null}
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
          info={info ?? ownRoundInfo(loading.round)}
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
