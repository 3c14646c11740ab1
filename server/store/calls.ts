import type {
  NewClass,
  NewRecord,
  NewRecording,
  RecordFilter,
  Rewritten,
  Share,
  Store,
  StoreError,
  StoreErrorCode,
} from './types.ts'

/** The store's calls as they travel to a database: JSON as text, so that no thread copies trees. */
type WithText<T, K extends keyof T> = Omit<T, K> & { readonly [P in K]: string }
type ClassText = WithText<NewClass, 'body'>
export type ClassRowText = ClassText & { readonly closedAtMs: number | null }
export type RecordText = WithText<NewRecord, 'body'>
export type StoredText = RecordText & { readonly seq: number }
export type RecordingText = WithText<NewRecording, 'header'>

/** A share as a row: 1 or 0 in place of a boolean, which SQLite does not know. */
export type ShareRow = Omit<Share, 'names'> & { readonly names: 0 | 1 }

/**
 * The calls whose arguments or result have another form in the database than in `Store`: JSON as text, a boolean as a
 * number, or null for an omitted argument. `storeOver` converts them.
 */
interface ConvertedCalls {
  createClass(row: ClassText, serverId: string | null): { ownerEpoch: number }
  claim(classId: string, serverId: string | null): { ownerEpoch: number }
  openClasses(): ClassRowText[]
  readClass(classId: string): ClassRowText | null
  updateBody(classId: string, ownerEpoch: number, body: string, usedAtMs: number | null): void
  rewrite(classId: string, ownerEpoch: number, body: string, records: readonly WithText<Rewritten, 'body'>[]): void
  readBinned(classId: string): ClassRowText | null
  append(classId: string, ownerEpoch: number, firstSeq: number, records: readonly RecordText[]): { lastSeq: number }
  read(classId: string, filter: RecordFilter): StoredText[]
  lastSeq(classId: string, ownerEpoch: number | null): number
  createRecording(recording: RecordingText, ownerEpoch: number): void
  readRecording(recordingId: string): RecordingText | null
  listRecordings(classId: string): RecordingText[]
  createShare(share: ShareRow): void
  readShare(shareId: string): ShareRow | null
  listShares(recordingId: string): ShareRow[]
}

/** Every other call of `Store` reaches the database unchanged, and takes its signature from there. */
export type PassThroughName = Exclude<keyof Store, keyof ConvertedCalls | 'close'>
type PassThroughCalls = {
  [K in PassThroughName]: (...args: Parameters<Store[K]>) => Awaited<ReturnType<Store[K]>>
}

export type Calls = ConvertedCalls & PassThroughCalls
export type CallName = keyof Calls
export type Call = { [K in CallName]: { readonly name: K; readonly args: Parameters<Calls[K]> } }[CallName]

/** What the worker is started with. */
export interface WorkerOptions {
  readonly file: string
  readonly databaseBytesMax: number | null
}

/** The calls of one group, in order; 'close' ends the worker. */
export type ToWorker = { readonly kind: 'group'; readonly calls: readonly Call[] } | { readonly kind: 'close' }

export type Outcome =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly code: StoreErrorCode; readonly message: string; readonly expectedSeq: number | null }

/** What is told of a call that was refused. */
export const refused = ({ code, message, expectedSeq }: StoreError): Outcome => ({
  ok: false,
  code,
  message,
  expectedSeq,
})

/** One outcome for each call of the group, sent when all that succeeded is durable. */
export interface FromWorker {
  readonly outcomes: readonly Outcome[]
}
