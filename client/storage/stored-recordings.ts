// Stores the recordings that no server has, so that their replays open again. Each has an entry of its own in local
// storage, so two tabs never overwrite each other's, and a sign-out deletes them with the rest.

import { RECORDING_CHARS_MAX, recordingChecksum } from '#shared/recording/format.ts'
import { gunzip, gzip } from './gzip.ts'
import { handOverRecording, loadHandedOverRecording } from './hand-over.ts'
import { fromBase64Url, toBase64Url } from './packed-fragment.ts'
import { loadItem, RECORDING_KEY_PREFIX, storeItem, tryOr } from './safe-storage.ts'

/** A recording's text, and the name of its file. */
export interface RecordingFile {
  text: string
  name: string
}

export const STORED_RECORDINGS_MAX = 30
/** For all entries together. Local storage holds at least five times as much, and the rest is for students' work. */
export const STORED_CHARS_MAX = 500_000

/** What the browser has refused, by checksum. The Back button still finds it. */
const refused = new Map<string, RecordingFile>()

/** An entry has three parts: when it was last opened in Unix ms, the gzipped text in Base64, and the file's name. */
const ENTRY = /^(?<openedAtMs>\d+) (?<packed>\S+) (?<name>.*)$/s

export const isRecordingStored = (checksum: string): boolean => loadItem(RECORDING_KEY_PREFIX + checksum) !== null

/** Returns null if the recording is too large to be stored. */
async function encodeEntry({ text, name }: RecordingFile): Promise<string | null> {
  const compressed = await gzip(text)
  if (compressed.size > STORED_CHARS_MAX) return null
  const entry = `${Date.now()} ${toBase64Url(new Uint8Array(await compressed.arrayBuffer()))} ${name}`
  return entry.length > STORED_CHARS_MAX ? null : entry
}

async function decodeEntry(entry: string): Promise<RecordingFile | null> {
  const { packed, name } = ENTRY.exec(entry)?.groups ?? {}
  if (packed === undefined || name === undefined) return null
  const result = await gunzip(new Blob([fromBase64Url(packed)]), RECORDING_CHARS_MAX)
  return result.ok ? { text: await result.content.text(), name } : null
}

/** Deletes the least recently opened entries that exceed the limits. `newestKey` stays, whatever the clock has done. */
function evict(newestKey: string): void {
  const keys = Object.keys(localStorage).filter(key => key.startsWith(RECORDING_KEY_PREFIX))
  const entries = keys.map(key => {
    const entry = loadItem(key) ?? ''
    return { key, chars: entry.length, openedAtMs: key === newestKey ? Infinity : Number.parseInt(entry, 10) || 0 }
  })
  let totalChars = 0
  for (const [index, { key, chars }] of entries.toSorted((a, b) => b.openedAtMs - a.openedAtMs).entries()) {
    totalChars += chars
    if (index >= STORED_RECORDINGS_MAX || totalChars > STORED_CHARS_MAX) localStorage.removeItem(key)
  }
}

/**
 * Stores a recording as the most recently opened one. If the browser refuses, no other is evicted, and this tab holds
 * on to it. Never rejects.
 */
export async function storeRecording(checksum: string, file: RecordingFile): Promise<void> {
  const key = RECORDING_KEY_PREFIX + checksum
  const entry = await encodeEntry(file).catch(() => null)
  if (entry !== null && storeItem(key, entry)) return tryOr(() => evict(key), undefined)
  refused.set(checksum, file)
  handOverRecording(file.text)
}

/** Returns the recording with this checksum, if it is stored or was handed to this tab. Never rejects. */
export async function findRecording(checksum: string): Promise<RecordingFile | null> {
  const stored =
    refused.get(checksum) ?? (await decodeEntry(loadItem(RECORDING_KEY_PREFIX + checksum) ?? '').catch(() => null))
  if (stored !== null) return stored
  const text = loadHandedOverRecording()
  return text !== null && recordingChecksum(text) === checksum ? { text, name: 'netsplit.jsonl' } : null
}
