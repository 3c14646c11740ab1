import { config } from 'zod'
import { RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { replayFromCache, parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { isVerified, parseRecording, replaySteps, compareVersion } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { isGzip, unpacked } from '../../link/storage/gzip.ts'
import { keysFor } from '../../link/api/recording-info.ts'
import { inSlices } from '../../model/what-if/in-slices.ts'
import { roundSteps } from '../../model/replay/replay.ts'
import type { Round } from '../../model/replay/replay.ts'
import { texts } from '../../texts/replay.ts'
import { pathTo } from '../../link/page/paths.ts'

// Our Content-Security-Policy forbids `eval`, and even zod's probe for it would be reported as a violation.
config({ jitless: true })

/** The state of loading a recording. */
export type Loading =
  | { state: 'idle' }
  | { state: 'fetching'; statusText: string }
  | { state: 'replaying'; statusText: string }
  | { state: 'failed'; statusText: string; retry: boolean }
  | {
      state: 'ready'
      round: Round
      /** The recording's id on the server; null for a local file. */
      id: string | null
      text: string
      name: string
      opened: number
    }

/** Largest recording that is loaded. */
const BYTES_MAX = RECORDING_CHARS_MAX

let opened = 0

/** Returns the id in a path such as `/replay/ID`, or null. */
export function idOf(path: string): string | null {
  const id = path.split('/')[2] ?? ''
  return id === '' ? null : id
}

/** An error whose message can be shown to the user. */
class Failed extends Error {
  readonly retry: boolean

  constructor(message: string, retry = false) {
    super(message)
    this.retry = retry
  }
}

/** Fetches and replays a recording, reporting each state to `onState`. Never rejects. */
export async function loadId(id: string, onState: (now: Loading) => void, signal: AbortSignal): Promise<void> {
  await orFail(onState, signal, async () => {
    onState({ state: 'fetching', statusText: texts.fetching(0, 0) })
    const path = pathTo(`/api/recordings/${encodeURIComponent(id)}`)
    const response = await fetch(path, { signal, headers: await keysFor(id) }).catch(() => {
      throw new Failed(texts.failed.network, true)
    })
    if (response.status === 404 || response.status === 400) throw new Failed(texts.failed.unknown)
    if (response.status === 410) throw new Failed(texts.links.expired)
    if (response.status === 409) throw new Failed(texts.failed.running, true)
    if (!response.ok) throw new Failed(texts.failed.network, true)
    const text = await textOf(response, (share, bytes) =>
      onState({ state: 'fetching', statusText: texts.fetching(share, bytes) }),
    )
    await show(text, `${id}.jsonl`, onState, signal, id)
  })
}

/** Reads and replays a local file, which may be gzipped. Never rejects. */
export async function loadFile(file: File, onState: (now: Loading) => void, signal: AbortSignal): Promise<void> {
  await orFail(onState, signal, async () => {
    onState({ state: 'fetching', statusText: texts.fetching(0, 0) })
    if (file.size > BYTES_MAX) throw new Failed(texts.failed.unreadable)
    const packed = await isGzip(file).catch(() => {
      throw new Failed(texts.failed.unreadable)
    })
    const text = packed
      ? await unpackedOrFail(file, signal)
      : await file.text().catch(() => {
          throw new Failed(texts.failed.unreadable)
        })
    await show(text, file.name.replace(/\.gz$/i, ''), onState, signal)
  })
}

async function unpackedOrFail(file: Blob, signal: AbortSignal): Promise<string> {
  const read = await unpacked(file, BYTES_MAX, signal)
  if (read.ok) return read.text
  throw new Failed(read.why === 'tooLarge' ? texts.links.tooLarge(BYTES_MAX / 1_000_000) : texts.links.damaged)
}

/** Replays a recording that another page in this tab passed on. Never rejects. */
export async function loadText(
  text: string,
  name: string,
  onState: (now: Loading) => void,
  signal: AbortSignal,
): Promise<void> {
  await orFail(onState, signal, () => show(text, name, onState, signal))
}

async function orFail(onState: (now: Loading) => void, signal: AbortSignal, work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (signal.aborted) return
    if (!(error instanceof Failed)) console.error(error)
    onState(
      error instanceof Failed
        ? { state: 'failed', statusText: error.message, retry: error.retry }
        : { state: 'failed', statusText: texts.failed.broken, retry: false },
    )
  }
}

/** Reads a response body as text. The progress share is null if the length is unknown. */
async function textOf(response: Response, progress: (share: number | null, bytes: number) => void): Promise<string> {
  const reader = response.body?.getReader()
  if (reader === undefined) return response.text()
  // Content-Length gives the compressed size, so it cannot measure the progress of a compressed body.
  const length = response.headers.has('content-encoding') ? NaN : Number(response.headers.get('content-length') ?? NaN)
  const decoder = new TextDecoder()
  let text = ''
  let bytes = 0
  for (;;) {
    const part = await reader.read().catch(() => {
      throw new Failed(texts.failed.network, true)
    })
    if (part.done) return text + decoder.decode()
    bytes += part.value.byteLength
    if (bytes > BYTES_MAX) throw new Failed(texts.failed.broken)
    text += decoder.decode(part.value, { stream: true })
    progress(length > 0 ? Math.min(1, bytes / length) : null, bytes)
  }
}

/** Fetches the facts that the server stored for a round, or returns null if it has none. */
async function fetchStoredFacts(id: string, signal: AbortSignal): Promise<string | null> {
  const response = await fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}/facts`), { signal }).catch(() => null)
  return response?.ok === true ? textOf(response, () => undefined) : null
}

async function show(
  text: string,
  name: string,
  onState: (now: Loading) => void,
  signal: AbortSignal,
  id: string | null = null,
): Promise<void> {
  const read = parseRecording(text)
  if (!read.ok) throw new Failed(`${texts.failed.broken} ${read.error}`)
  const replayed = await replayedOf(read, id, onState, signal)
  const round = await inSlices(roundSteps(replayed), signal, () => undefined)
  onState({ state: 'ready', round, id, text, name, opened: ++opened })
}

/**
 * Replays a recording. If another version made it and the replay cannot be verified, uses the server's stored facts
 * where they exist.
 */
async function replayedOf(
  { recording, damage }: { recording: Recording; damage: string | null },
  id: string | null,
  onState: (now: Loading) => void,
  signal: AbortSignal,
): Promise<ReplayResult> {
  const isOwn = compareVersion(recording.header) === 'same'
  const again = await inSlices(replaySteps(recording, damage), signal, share =>
    onState({ state: 'replaying', statusText: texts.replaying(share) }),
  ).catch((error: unknown) => {
    // If another version's inputs fail to replay, its stored facts may still be available.
    if (isOwn || signal.aborted) throw error
    return null
  })
  if (again !== null && (isOwn || isVerified(again))) return again
  const facts = id === null ? null : parseCachedFacts((await fetchStoredFacts(id, signal)) ?? '', recording.header)
  if (facts !== null) return replayFromCache(recording, damage, facts)
  if (again === null) throw new Failed(texts.failed.broken)
  return again
}
