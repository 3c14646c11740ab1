// The recording file format. A recording is a header and an ordered list of entries, and is the only source of truth
// about a round. The file has one JSON line for the header and one for each entry. Every line has its own checksum, so
// a damaged file can be read up to the first bad line.

import { assert } from '../sim/model/assert.ts'
import { checksumHex } from '../sim/engine/hash.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Seed, NodeId, Settings, SimMs, FactNo } from '../sim/model/types.ts'

export const RECORDING_FORMAT = 'netsplit-recording/1'
/** Maximum length of a recording, in characters. A typical round has well under one million. */
export const RECORDING_CHARS_MAX = 64_000_000
/** Maximum number of facts in a replay. It exceeds what a class produces in an hour. */
export const REPLAY_FACTS_MAX = 500_000

export interface RecordingHeader {
  format: typeof RECORDING_FORMAT
  /** The version of Netsplit that made the recording, absent before 1.0.0. Replay depends only on the next three. */
  appVersion?: string
  simVersion: number
  missionId: string
  missionVersion: number
  seed: Seed
  settings: Settings
  nodes: readonly NodeId[]
  /** The cluster's name, e.g. `Heron`. `round` numbers the rounds of a class, from 1. */
  cluster: string
  round: number
  /** Present if practice rounds came before, which `round` counts and people do not. */
  roundNumber?: number
  /** Present if this is a fork and not a played round: when it diverges, and a description of the change. */
  whatIf?: { fromMs: SimMs; description: string }
}

/** The simulation version that made a recording, and this program's. */
export interface SimVersions {
  recorded: number
  current: number
}

/** Maximum length of a text field in a recording. */
export const TEXT_LENGTH_MAX = 400

/**
 * One line of a recording after the header. A `watermark` allows simulated time to advance to `toMs`. A `digest` is the
 * running hash of all facts up to and including fact number `fact`. `closed` is the last entry, with the final fact
 * count and digest.
 */
export type RecordingEntry =
  | { t: 'input'; input: Input }
  | { t: 'watermark'; toMs: SimMs }
  | { t: 'digest'; fact: number; digest: string }
  | { t: 'closed'; atMs: SimMs; facts: number; digest: string }

export interface Recording {
  header: RecordingHeader
  entries: readonly RecordingEntry[]
}

/** Number of facts between two digest entries. */
export const FACTS_PER_DIGEST = 1_000

/** Encodes one line of a recording file as the JSON array `[checksum, content]`. */
export function encodeLine(content: RecordingHeader | RecordingEntry): string {
  const text = JSON.stringify(content)
  return `["${checksumHex(text)}",${text}]`
}

/** Encodes a recording as JSON lines, with a trailing newline. */
export function encodeRecording(recording: Recording): string {
  return [encodeLine(recording.header), ...recording.entries.map(encodeLine)].join('\n') + '\n'
}

/** `damage` describes the first bad line, if there is one. The entries before that line are intact. */
export type DecodeResult = { ok: true; recording: Recording; damage: string | null } | { ok: false; error: string }

/** Email, editors and version control may change line endings and other whitespace, so checksums do not cover them. */
const LINE_BREAK = /\r\n?|\n/

/** Returns 16 hexadecimal digits that identify a recording: the checksums of its header and of all its lines. */
export function recordingChecksum(text: string): string {
  const lines = text.split(LINE_BREAK).flatMap(line => line.trim() || [])
  return checksumHex(lines[0] ?? '') + checksumHex(lines.join('\n'))
}

function decodeLine(savedLine: string): unknown {
  const line = savedLine.trim()
  const comma = line.indexOf(',')
  const text = line.slice(comma + 1, -1)
  if (!line.endsWith(']') || line.slice(0, comma + 1) !== `["${checksumHex(text)}",`) return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Returns the fields of a recording's header, unvalidated. It has none if the first line is damaged. */
export function decodeHeader(text: string): { readonly [field: string]: unknown } {
  const [firstLine = ''] = text.trimStart().split(LINE_BREAK, 1)
  return Object(decodeLine(firstLine)) as { readonly [field: string]: unknown }
}

/** Returns the id of the mission that a recording names, so that it can be loaded, or '' if the header is damaged. */
export function recordedMissionId(text: string): string {
  const id = decodeHeader(text)['missionId']
  return typeof id === 'string' ? id : ''
}

/**
 * Parses a recording file up to the first damaged line, and skips blank lines. Fails only if the header is bad.
 * `validateHeader` and `validateEntry` check a parsed line and return an error message, or null if it is valid.
 */
export function decodeRecording(
  text: string,
  validateHeader: (value: unknown) => string | null,
  validateEntry: (value: unknown) => string | null,
): DecodeResult {
  const lines = text.split(LINE_BREAK)
  const isFilled = (line: string): boolean => line.trim() !== ''
  const headIndex = Math.max(0, lines.findIndex(isFilled))
  const head = decodeLine(lines[headIndex] ?? '')
  const place = `Line ${headIndex + 1}`
  if (head === undefined)
    return { ok: false, error: `${place} is damaged or this is not a recording: expected a header with its checksum.` }
  const headerError = validateHeader(head)
  if (headerError !== null) return { ok: false, error: `${place}: ${headerError}` }
  const entries: RecordingEntry[] = []
  let damage: string | null = null
  for (let index = headIndex + 1; index < lines.length; index++) {
    const line = lines[index] as string
    if (!isFilled(line)) continue
    const entry = decodeLine(line)
    const entryError = entry === undefined ? 'its checksum does not match' : validateEntry(entry)
    if (entryError !== null) {
      const unread = lines.slice(index + 1).filter(isFilled).length
      damage = `Line ${index + 1} is damaged (${entryError}). Intact entries before it: ${entries.length}. Lines after it that were not read: ${unread}.`
      break
    }
    entries.push(entry as RecordingEntry)
  }
  // Nothing follows `closed`, so a file that only lacks the line break after it is whole.
  if (isFilled(lines.at(-1) ?? '') && entries.at(-1)?.t !== 'closed')
    damage ??= `Line ${lines.length} is incomplete: the file is truncated.`
  assert(entries.length < lines.length, 'more entries than lines')
  return { ok: true, recording: { header: head as RecordingHeader, entries }, damage }
}

export const inputsOf = ({ entries }: Pick<Recording, 'entries'>): Input[] =>
  entries.flatMap(entry => (entry.t === 'input' ? [entry.input] : []))

/** Returns the number under which the class knows the round. */
export const displayedRound = (header: Pick<RecordingHeader, 'round' | 'roundNumber'>): number =>
  header.roundNumber ?? header.round

/** Returns the planned length of the round, including extensions. The round may have ended earlier. */
export const plannedDurationMs = ({ header, entries }: Recording): SimMs =>
  inputsOf({ entries }).reduce(
    (ms, input) => (input.kind === 'extend' ? Math.max(ms, input.toMs) : ms),
    header.settings.durationMs,
  )

/**
 * Returns the time of the `end` input or, if there is none, the latest time in any entry. The `end` input takes
 * precedence because watermarks are written ahead of time and may lie beyond it.
 */
export function recordingEndMs(recording: Pick<Recording, 'entries'>): SimMs {
  let end = 0
  for (const entry of recording.entries) {
    if (entry.t === 'input' && entry.input.kind === 'end') return entry.input.atMs
    if (entry.t === 'input') end = Math.max(end, entry.input.atMs)
    if (entry.t === 'watermark') end = Math.max(end, entry.toMs)
    if (entry.t === 'closed') end = Math.max(end, entry.atMs)
  }
  return end
}

/** Compares the facts of a run with the digests of its recording. */
export class DigestVerifier {
  readonly expected = new Map<FactNo, string>()
  last: FactNo = -1
  compared = 0
  agreedUntil: FactNo = -1
  divergedAt: FactNo | null = null

  constructor(entries: readonly RecordingEntry[]) {
    for (const entry of entries) {
      if (entry.t !== 'digest') continue
      this.expected.set(entry.fact, entry.digest)
      this.last = entry.fact
    }
  }

  /** Compares the recorded digest for `fact`, if there is one. Call it immediately after each fact. */
  check(fact: FactNo, digestNow: () => string): void {
    const digest = this.expected.get(fact)
    if (digest !== undefined) this.compare(fact, digest === digestNow())
  }

  /** Returns whether a run that continues the recording must add a digest at this fact. */
  isDue(fact: FactNo): boolean {
    return (fact + 1) % FACTS_PER_DIGEST === 0 && fact > this.last
  }

  compare(fact: FactNo, same: boolean): void {
    this.compared++
    if (same && this.divergedAt === null) this.agreedUntil = fact
    else this.divergedAt ??= this.agreedUntil + 1
  }
}
