import type { RecordingHeader } from '../recording/format.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { SimMs } from '../sim/model/types.ts'

/** A replayed round, ready for export. */
export interface RoundToExport {
  header: RecordingHeader
  mission: Mission
  facts: readonly Fact[]
  /** The simulated time at which the replay ended. */
  endMs: SimMs
  /** A description of any corruption in the recording. `facts` then holds only the facts before it. */
  damage: string | null
}

/**
 * Export options. `key` restricts the export to the operations on one key of the data store, such as one register,
 * which is written as if it were the only one.
 */
export interface ExportOptions {
  key: string | null
}

/**
 * The output as lazily generated chunks, so that a long round is never held as one string, or the reason why the round
 * cannot be exported in this format.
 */
type ExportResult = { ok: true; chunks: Iterable<string> } | { ok: false; error: string }

/**
 * An export format. Each is registered in `exportFormats`. Its output contains no control characters except line
 * endings.
 */
export interface ExportFormat {
  /** A short description for the command-line help. */
  title: string
  /** Whether the format supports `ExportOptions.key`. */
  supportsKey: boolean
  write(round: RoundToExport, options: ExportOptions): ExportResult
}

/** External tools expect times in nanoseconds. */
export const NS_PER_MS = 1_000_000

/** The target chunk size, in characters. Smaller chunks are slow to write, and larger ones waste memory. */
const CHUNK_CHARS = 65_536

/** Terminates each line with `end` and batches the lines into chunks. */
export function* toChunks(lines: Iterable<string>, end = '\n'): Generator<string, void, void> {
  let chunk = ''
  for (const line of lines) {
    chunk += line + end
    if (chunk.length < CHUNK_CHARS) continue
    yield chunk
    chunk = ''
  }
  if (chunk !== '') yield chunk
}

/** Yields the items of a JSON array, one per line and separated by commas, followed by the line `close`. */
export function* arrayLines(items: Iterable<string>, close: string): Generator<string, void, void> {
  let previous: string | null = null
  for (const item of items) {
    if (previous !== null) yield `${previous},`
    previous = item
  }
  if (previous !== null) yield previous
  yield close
}

/**
 * Like `JSON.stringify`, but also escapes DEL, C1 controls and Unicode line separators. Terminals interpret some of
 * them.
 */
export function terminalSafeJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u007f-\u009f\u2028\u2029]/g,
    char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Replaces control characters and line breaks with spaces, for line-oriented formats. */
export function toSingleLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')
}

/** The start or end of a fault, named as Jepsen's nemesis would: `start-partition`, `stop-partition`. */
interface FaultEvent {
  f: string
  fact: FactOf<'fault-started' | 'fault-ended'>
}

/**
 * Returns the event for the start or end of a fault, or null for other facts. The phases of an intermittent fault are
 * not events: the fault counts as active until it ends.
 */
export function faultEventOf(fact: Fact): FaultEvent | null {
  if (fact.kind === 'fault-started') return { f: `start-${fact.type}`, fact }
  return fact.kind === 'fault-ended' ? { f: `stop-${fact.type}`, fact } : null
}
