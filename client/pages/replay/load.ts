import { RECORDING_CHARS_MAX, recordedMissionId } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { replayFromCache, parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { parseOutdatedRecording } from '#shared/recording/header.ts'
import { isVerified, parseRecording, replayIncrementally, compareVersion } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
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
  | { state: 'failed'; statusText: string; canRetry: boolean }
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

type OnState = (state: LoadState) => void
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
    const refuse = (): never => {
      throw new LoadError(texts.failed.unreadable)
    }
    if (file.size > BYTES_MAX) refuse()
    const isCompressed = await isGzip(file).catch(refuse)
    const text = await (isCompressed ? decompressOrThrow(file, signal) : file.text().catch(refuse))
    return openRecording(text, file.name.replace(/\.gz$/i, ''), onState, signal)
  })
}

async function decompressOrThrow(file: Blob, signal: AbortSignal): Promise<string> {
  const result = await gunzip(file, BYTES_MAX, signal)
  if (result.ok) return result.text
  throw new LoadError(
    result.reason === 'tooLarge' ? texts.links.tooLarge({ megabytes: BYTES_MAX / 1_000_000 }) : texts.links.damaged,
  )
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
    if (bytes > BYTES_MAX) throw new LoadError(texts.failed.broken)
    // Content-Length gives the compressed size, so it cannot measure the progress of a compressed body.
    const length = response.headers.has('content-encoding') ? 0 : Number(response.headers.get('content-length'))
    showProgress?.(length > 0 ? Math.min(1, bytes / length) : null, bytes)
  }
  return download(path, { signal, headers, onProgress, attemptsMax: ATTEMPTS_MAX }).catch((error: unknown) => {
    throw error instanceof LoadError ? error : new LoadError(texts.failed.network, true)
  })
}

interface ParsedRecording {
  mission: Mission
  recording: Recording
  damage: string | null
}

/** Builds a replay from the facts that the server stored with a recording. Returns null if it has none. */
async function loadStoredFacts(
  { mission, recording, damage }: ParsedRecording,
  id: string | null,
  signal: AbortSignal,
): Promise<ReplayResult | null> {
  if (id === null) return null
  const { status, text } = await downloadText(pathTo(`/api/recordings/${encodeURIComponent(id)}/facts`), signal)
  const facts = status === 200 ? parseCachedFacts(text, recording.header) : null
  return facts && replayFromCache(mission, recording, damage, facts)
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
  const result = parseRecording(missions, text, missionIds)
  if (!result.ok && result.simVersions !== undefined) throw new LoadError(common.otherSimVersion(result.simVersions))
  const [mission] = Object.values(missions)
  // A changed mission may refuse settings or inputs that were valid when the round was played.
  const isValid = result.ok && result.damage === null
  const outdated = mission && !isValid ? parseOutdatedRecording(text, mission) : null
  let replayed: ReplayResult | null
  if (mission && outdated) replayed = await loadStoredFacts({ mission, recording: outdated, damage: null }, id, signal)
  else if (result.ok) replayed = await replayOrUseStoredFacts(result, id, onState, signal)
  else throw new LoadError(`${texts.failed.broken} ${result.error}`)
  if (replayed === null) throw new LoadError(texts.failed.otherVersion)
  const round = await runInSlices(buildReplayRound(replayed), signal, undefined, LONG_SLICE_MS).catch(
    (error: unknown) => {
      // A mission need not understand the facts of its earlier versions.
      throw replayed.fromCache ? new LoadError(texts.failed.otherVersion) : error
    },
  )
  return { state: 'ready', round, id, text, name, loadCount: ++loadCount }
}

/**
 * Replays a recording. If its mission has changed since and the replay cannot be verified, uses the server's stored
 * facts where they exist. Returns null in place of a round that is known to differ from the one that was played.
 */
async function replayOrUseStoredFacts(
  parsed: ParsedRecording,
  id: string | null,
  onState: OnState,
  signal: AbortSignal,
): Promise<ReplayResult | null> {
  const { mission, recording, damage } = parsed
  const isSameVersion = compareVersion(mission, recording.header) === 'same'
  const simulated = await runInSlices(
    replayIncrementally(mission, recording, damage),
    signal,
    share => onState({ state: 'replaying', statusText: texts.replaying({ percent: share * 100 }) }),
    LONG_SLICE_MS,
  ).catch((error: unknown) => {
    // If another version's inputs fail to replay, its stored facts may still be available.
    if (isSameVersion || signal.aborted) throw error
    return null
  })
  if (simulated !== null && (isSameVersion || isVerified(simulated))) return simulated
  return (await loadStoredFacts(parsed, id, signal)) ?? (simulated?.digestOk === true ? simulated : null)
}
