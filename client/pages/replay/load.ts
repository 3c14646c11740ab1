import { RECORDING_CHARS_MAX, recordedMissionId } from '#shared/recording/format.ts'
import { missionOfEarlierRound, openRecordingInSteps } from '#shared/recording/open.ts'
import { isGzip, gunzip } from '../../storage/gzip.ts'
import { resolveKeyHeadersFor } from '../../api/recording-info.ts'
import { LONG_SLICE_MS, runInSlices } from '../../model/run-in-slices.ts'
import { buildReplayRound } from '../../model/replay/replay.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { texts } from '#text/replay'
import { pathTo } from '../../navigation/paths.ts'
import { texts as common } from '#text/common'
import { download } from '../../loader/download.ts'
import { loadMissions, missionIds } from '../../loader/missions.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import type { AttemptAddress } from '../../navigation/attempt-address.ts'
import { LoadError } from './load-error.ts'

/** The state of loading a recording. */
export type LoadState =
  | { state: 'idle' }
  | { state: 'fetching'; statusText: string }
  | { state: 'replaying'; statusText: string }
  | { state: 'failed'; statusText: string; canRetry: boolean; isOtherRound?: true }
  | LoadedRecording

interface LoadedRecording {
  state: 'ready'
  round: ReplayRound
  /** The recording's id on the server; null for a local file. */
  id: string | null
  text: string
  name: string
  loadCount: number
}

export type OnState = (state: LoadState) => void
/** Resolves to null after a failure or an abort. */
type Loading = Promise<LoadedRecording | null>

/** Largest recording that is loaded. */
const BYTES_MAX = RECORDING_CHARS_MAX
/** Failed requests after which the page offers a button to try again. */
const ATTEMPTS_MAX = 3

let loadCount = 0

/** Returns the id in a path such as `/replay/ID`, or null. */
export function recordingIdFromPath(path: string): string | null {
  const id = path.split('/')[2] ?? ''
  return id === '' ? null : id
}

/** Fetches and replays a recording, reporting each state to `onState`. Never rejects. */
export function loadRecordingById(id: string, onState: OnState, signal: AbortSignal): Loading {
  return reportingErrors(onState, signal, async () => {
    onState({ state: 'fetching', statusText: texts.fetching({ percent: 0 }) })
    const path = pathTo(`/api/recordings/${encodeURIComponent(id)}`)
    const response = await downloadText(path, signal, await resolveKeyHeadersFor(id), (share, bytes) =>
      onState({
        state: 'fetching',
        statusText:
          share === null
            ? texts.fetchingUnknownSize({ kilobytes: Math.round(bytes / 1_000) })
            : texts.fetching({ percent: share * 100 }),
      }),
    )
    if (response.status === 404 || response.status === 400) throw new LoadError(texts.failed.unknown)
    if (response.status === 410) throw new LoadError(texts.links.expired)
    if (response.status === 409) throw new LoadError(texts.failed.running, true)
    if (response.status !== 200) throw new LoadError(texts.failed.network, true)
    return openRecording(response.text, `${id}.jsonl`, onState, signal, id)
  })
}

/** Reads and replays a local file, which may be gzipped. Never rejects. */
export function loadRecordingFile(file: File, onState: OnState, signal: AbortSignal): Loading {
  return reportingErrors(onState, signal, async () => {
    onState({ state: 'fetching', statusText: texts.fetching({ percent: 0 }) })
    return openRecording(await readRecordingFile(file, signal), file.name.replace(/\.gz$/i, ''), onState, signal)
  })
}

const tooLargeError = (): LoadError => new LoadError(texts.links.tooLarge({ megabytes: BYTES_MAX / 1_000_000 }))

async function readRecordingFile(file: Blob, signal: AbortSignal): Promise<string> {
  const refuse = (): never => {
    throw new LoadError(texts.failed.unreadable)
  }
  if (file.size > BYTES_MAX) throw tooLargeError()
  const content = (await isGzip(file).catch(refuse)) ? await decompressOrThrow(file, signal) : file
  // Most visits open a recording by its address, and need no decoder.
  const { decodeRecordingFile } = await import('#shared/recording/decode-file.ts')
  const text = decodeRecordingFile(new Uint8Array(await content.arrayBuffer().catch(refuse)))
  if (text === null) throw new LoadError(common.notText)
  return text
}

async function decompressOrThrow(file: Blob, signal: AbortSignal): Promise<Blob> {
  const result = await gunzip(file, BYTES_MAX, signal)
  if (result.ok) return result.content
  throw result.reason === 'tooLarge' ? tooLargeError() : new LoadError(texts.links.damaged)
}

/**
 * Fetches and replays a homework round that was handed in. Calls `onInfo` once the student's name and stored result are
 * known, even if the round then cannot be replayed. Never rejects.
 */
export function loadSubmittedAttempt(
  address: AttemptAddress,
  onInfo: (info: RecordingInfo) => void,
  onState: OnState,
  signal: AbortSignal,
): Loading {
  return reportingErrors(onState, signal, async () => {
    onState({ state: 'fetching', statusText: texts.fetching({ percent: 0 }) })
    const { info, text } = await (await import('./load-attempt.ts')).loadAttempt(address, signal)
    signal.throwIfAborted()
    onInfo(info)
    if (text === null) throw new LoadError(texts.failed.otherVersion)
    return openRecording(text, 'netsplit.jsonl', onState, signal)
  })
}

/** Replays a recording that another page passed on. With its `id`, its stored facts can be used. Never rejects. */
export function loadRecordingText(
  text: string,
  name: string,
  onState: OnState,
  signal: AbortSignal,
  id: string | null = null,
): Loading {
  return reportingErrors(onState, signal, () => openRecording(text, name, onState, signal, id))
}

async function reportingErrors(onState: OnState, signal: AbortSignal, work: () => Promise<LoadedRecording>): Loading {
  try {
    const loaded = await work()
    onState(loaded)
    return loaded
  } catch (error) {
    if (signal.aborted) return null
    if (!(error instanceof LoadError)) console.error(error)
    const { message, canRetry } = error instanceof LoadError ? error : new LoadError(texts.failed.broken)
    onState({ state: 'failed', statusText: message, canRetry })
    return null
  }
}

/** Reads a response body as text. The progress share is null if the length is unknown. */
function downloadText(
  path: string,
  signal: AbortSignal,
  headers: HeadersInit = {},
  showProgress?: (share: number | null, bytes: number) => void,
): Promise<{ status: number; text: string }> {
  function onProgress(bytes: number, response: Response): void {
    if (bytes > BYTES_MAX) throw tooLargeError()
    // Content-Length gives the compressed size, so it cannot measure the progress of a compressed body.
    const length = response.headers.has('content-encoding') ? 0 : Number(response.headers.get('content-length'))
    showProgress?.(length > 0 ? Math.min(1, bytes / length) : null, bytes)
  }
  return download(path, { signal, headers, onProgress, attemptsMax: ATTEMPTS_MAX }).catch((error: unknown) => {
    throw error instanceof LoadError ? error : new LoadError(texts.failed.network, true)
  })
}

/** Downloads the facts that the server stored with a recording. Returns null if it has none. */
async function downloadStoredFacts(id: string, signal: AbortSignal): Promise<string | null> {
  const { status, text } = await downloadText(pathTo(`/api/recordings/${encodeURIComponent(id)}/facts`), signal)
  if (status === 404) return null
  if (status !== 200) throw new LoadError(texts.failed.network, true)
  return text
}

async function openRecording(
  text: string,
  name: string,
  onState: OnState,
  signal: AbortSignal,
  id: string | null = null,
): Promise<LoadedRecording> {
  const missions = await loadMissions([recordedMissionId(text)]).catch(() => {
    throw new LoadError(texts.failed.network, true)
  })
  signal.throwIfAborted()
  const needsFacts = id !== null && missionOfEarlierRound(missions, text) !== null
  const storedFacts = needsFacts ? await downloadStoredFacts(id, signal) : null
  const opened = await runInSlices(
    openRecordingInSteps(missions, text, { knownIds: missionIds, storedFacts }),
    signal,
    share => onState({ state: 'replaying', statusText: texts.replaying({ percent: share * 100 }) }),
    LONG_SLICE_MS,
  )
  if (!opened.ok) {
    if (opened.simVersions !== undefined) throw new LoadError(common.otherSimVersion(opened.simVersions))
    throw new LoadError(opened.isEarlierRound ? texts.failed.otherVersion : `${texts.failed.broken} ${opened.error}`)
  }
  const { replayed } = opened
  const round = await runInSlices(buildReplayRound(replayed), signal, undefined, LONG_SLICE_MS).catch(
    (error: unknown) => {
      // A mission need not understand the facts of its earlier versions.
      throw replayed.version === 'other' ? new LoadError(texts.failed.otherVersion) : error
    },
  )
  return { state: 'ready', round, id, text, name, loadCount: ++loadCount }
}
