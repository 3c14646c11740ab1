import type {
  Binned,
  Home,
  Keeping,
  LeaseHolder,
  NewClass,
  NewRecord,
  NewRecording,
  RawRecord,
  RecordFilter,
  Rewritten,
  SeenDates,
  Share,
  StoreError,
  StoreErrorCode,
  Unused,
} from './types.ts'
import type { WorkCalls } from './work/types.ts'

/** The store's calls as they travel to a database: JSON as text, so that no thread copies trees. */
export type WithText<T, K extends keyof T> = Omit<T, K> & { readonly [P in K]: string }
export type ClassText = WithText<NewClass, 'body'>
export type ClassRowText = ClassText & { readonly closedAtMs: number | null }
export type RecordText = WithText<NewRecord, 'body'>
export type StoredText = RecordText & { readonly seq: number }
export type RecordingText = WithText<NewRecording, 'header'>

/** A share as a row: 1 or 0 in place of a boolean, which SQLite does not know. */
export type ShareRow = Omit<Share, 'names'> & { readonly names: 0 | 1 }

export interface Calls extends WorkCalls {
  createClass(row: ClassText, serverId: string | null): { ownerEpoch: number }
  claim(classId: string, serverId: string | null): { ownerEpoch: number }
  renewLease(server: LeaseHolder, forMs: number): { classId: string; ownerEpoch: number }[]
  endLease(serverId: string): void
  freeClasses(): string[]
  homeOf(classId: string): Home | null
  openClasses(): ClassRowText[]
  readClass(classId: string): ClassRowText | null
  updateBody(classId: string, ownerEpoch: number, body: string, usedAtMs: number | null): void
  rewrite(classId: string, ownerEpoch: number, body: string, records: readonly WithText<Rewritten, 'body'>[]): void
  readKeeping(classId: string): Keeping | null
  keepClass(classId: string, untilMs: number | null): void
  binUnused(unused: Unused): string | null
  readBinned(classId: string): ClassRowText | null
  unbin(classId: string, nowMs: number): void
  takeBinned(binned: Binned): { classId: string; ownerEpoch: number } | null
  readDates(): SeenDates | null
  noteDates(dates: SeenDates): void
  mendDates(nowMs: number): string[]
  trimClass(classId: string, ownerEpoch: number): boolean
  closeClass(classId: string, ownerEpoch: number, atMs: number): void
  deleteClass(classId: string, ownerEpoch: number): void
  append(classId: string, ownerEpoch: number, firstSeq: number, records: readonly RecordText[]): { lastSeq: number }
  read(classId: string, filter: RecordFilter): StoredText[]
  lastSeq(classId: string, ownerEpoch: number | null): number
  createRecording(recording: RecordingText, ownerEpoch: number): void
  readRecording(recordingId: string): RecordingText | null
  readRecorded(recordingId: string, fromSeq: number, limit: number): RawRecord[]
  readFacts(recordingId: string): Uint8Array | null
  listRecordings(classId: string): RecordingText[]
  saveFacts(recordingId: string, facts: Uint8Array): void
  createShare(share: ShareRow): void
  readShare(shareId: string): ShareRow | null
  listShares(recordingId: string): ShareRow[]
  removeShare(recordingId: string, shareId: string): void
  removeSharesBefore(atMs: number): void
}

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
