import type { WorkStore } from './work/types.ts'

/**
 * The storage of a class: one interface, several backends, one contract suite (test/server/store/contract.ts).
 * A store keeps classes and their log of records; what a record or a class body says is opaque to it.
 */

/**
 * What JSON can say. `object` and not an index signature, so that interfaces such as an input fit without a cast;
 * what is read back is to be parsed by its owner, as everything from outside.
 */
export type JsonValue = null | boolean | number | string | object

/** One class. `body` holds all that is personal (names, hashes of tokens, settings), so that it can be emptied. */
export interface ClassRow {
  readonly classId: string // the class code that students type
  readonly createdAtMs: number
  readonly hostSecretHash: string
  readonly body: JsonValue
  readonly open: boolean
  readonly closedAtMs: number | null
}

/** What is needed to open a class: a new class is open by definition. */
export type NewClass = Pick<ClassRow, 'classId' | 'createdAtMs' | 'hostSecretHash' | 'body'>

/** One record of a class's log: an input, a watermark, a digest, a round's header. */
export interface NewRecord {
  readonly round: number
  readonly cluster: number | null // null: belongs to every cluster of its round
  readonly author: string | null // 'host', 'seat:3'; null for watermarks, digests and headers
  readonly clientSeq: number | null // the author's own count; null where nobody retries
  readonly body: JsonValue
}

export interface StoredRecord extends NewRecord {
  readonly seq: number // 1, 2, 3, ... without gaps within a class
}

/** Which records of a class to read; a field left out does not narrow. */
export interface RecordFilter {
  readonly round?: number | undefined
  readonly cluster?: number | null | undefined // exactly this cluster; null: exactly those that belong to every cluster
  readonly fromSeq?: number | undefined // this one and later
  readonly limit?: number | undefined // the first so many
}

/** Names one cluster's part of one round, so that a replay can be linked to. */
export interface NewRecording {
  readonly recordingId: string
  readonly classId: string
  readonly round: number
  readonly cluster: number
  readonly header: JsonValue
}

/** A record's body as the JSON text that is stored, for whoever has it parsed in another thread. */
export interface RawRecord {
  readonly seq: number
  readonly body: string
}

/**
 * A link to a recording: its id stands in place of the recording's until `untilMs`, in ms since 1970. `names`: whether
 * it tells the students' names.
 */
export interface Share {
  readonly shareId: string
  readonly recordingId: string
  readonly names: boolean
  readonly untilMs: number
}

/**
 * A server on a database that several share. Its lease is on all of its classes at once; each class has its epoch as a
 * fencing token besides.
 */
interface LeaseHolder {
  readonly serverId: string
  /** Where the other servers reach it: `http://10.0.0.5:2567`. */
  readonly address: string
}

/** An open class, and the address of the server whose lease on it runs; null: of none at the moment. */
export interface Home {
  readonly address: string | null
}

/**
 * How long a class is kept, in ms since 1970. `usedAtMs`: null until it is first noted. `keepUntilMs`: as its
 * instructor chose; null: nothing was chosen.
 */
export interface Keeping {
  readonly usedAtMs: number | null
  readonly keepUntilMs: number | null
  /** Since when it is in the bin; null: it is not. */
  readonly binnedAtMs: number | null
}

/**
 * What is remembered of the dates that the servers' clocks have said, in ms since 1970. What it means, and when a date
 * is believed, is said in `server/ownership/wall-clock.ts`.
 */
export interface SeenDates {
  readonly ranMs: number
  readonly sureMs: number
  readonly dayMs: number
  readonly doubtedDays: number
}

/** Which classes were not used for long: closed ones not since `closedBeforeMs`, open ones not since `openBeforeMs`. */
interface Unused {
  readonly nowMs: number
  readonly closedBeforeMs: number
  readonly openBeforeMs: number
  /** A class in which work was handed in has to be unused for so much longer; absent: no longer. */
  readonly withWorkLongerMs?: number
}

/** Which classes are to be deleted: those in the bin since before `binnedBeforeMs`. */
interface Binned {
  readonly nowMs: number
  readonly binnedBeforeMs: number
}

/** Another body for a record that is stored. */
export interface Rewritten {
  readonly seq: number
  readonly body: JsonValue
}

export type StoreErrorCode =
  | 'stale-owner' // another process has claimed the class since: stop serving it
  | 'sequence-gap' // firstSeq is not the next number; `expectedSeq` says which is
  | 'duplicate-input' // (author, clientSeq) is stored already: acknowledge it again, do not apply it
  | 'class-taken'
  | 'recording-taken'
  | 'share-taken'
  | 'work-changed' // another write of the same piece came first: read it again
  | 'leased' // another server serves the class, and its lease still runs
  | 'unknown-class'
  | 'unknown-recording'
  | 'class-closed'
  | 'overloaded' // too much is waiting for the disk: nothing was stored, try again later
  | 'in-use' // another live process has this folder open
  | 'storage-failed' // the disk or the file failed: nothing was acknowledged; works again when the cause is gone
  | 'storage-full' // as 'storage-failed', and the cause is that there is no room left
  | 'store-closed'

/** Every rejection of a store is one of these. `message` is one plain sentence for a log or an instructor. */
export class StoreError extends Error {
  readonly code: StoreErrorCode
  /** With 'sequence-gap': the number that the next record must carry. */
  readonly expectedSeq: number | null

  constructor(code: StoreErrorCode, message: string, expectedSeq: number | null = null) {
    super(message)
    this.name = 'StoreError'
    this.code = code
    this.expectedSeq = expectedSeq
  }

  /** Whether the store may take the same call later: the class is still its owner's. */
  get isPassing(): boolean {
    return this.code === 'overloaded' || this.hasFailed
  }

  /** Whether the storage itself failed, so that nobody knows yet what it has kept of the call. */
  get hasFailed(): boolean {
    return this.code === 'storage-failed' || this.code === 'storage-full'
  }
}

/** What a store knows of how long a class is kept, of the bin, and of the dates that were seen. */
export interface KeepingStore {
  readKeeping(classId: string): Promise<Keeping | null>
  /** Null: as long as any other. No epoch: whoever serves the class has no say in it. Rejects with 'unknown-class'. */
  keepClass(classId: string, untilMs: number | null): Promise<void>
  /**
   * Puts one class into the bin, the oldest first, that was not used for so long and that nobody wants to keep; gives
   * its id, or null for none. It is closed, and neither it nor its recordings are found any more. A class whose use was
   * never noted counts as used now.
   */
  binUnused(unused: Unused): Promise<string | null>
  /** A class in the bin; null for any other. */
  readBinned(classId: string): Promise<ClassRow | null>
  /**
   * Takes a class out of the bin, as it was, and notes that it was used now. Rejects with 'unknown-class' for any
   * other.
   */
  unbin(classId: string, nowMs: number): Promise<void>
  /**
   * Takes one class out of the bin to delete it, the one that was used first before the others; null for none. Its
   * names are gone then and no key opens it any more: the caller owns it and is to delete it. One whose deletion was
   * begun, `usedAtMs` 0, is taken first, even from somebody who is still at it.
   */
  takeBinned(binned: Binned): Promise<{ readonly classId: string; readonly ownerEpoch: number } | null>
  /** Null in a store that no server has looked after yet. */
  readDates(): Promise<SeenDates | null>
  noteDates(dates: SeenDates): Promise<void>
  /**
   * Mends what a clock wrote while it was ahead: a class that was used after `nowMs` counts as used then, and one that
   * was put into the bin after it is taken out; gives the ids of these. What somebody chose stays: how long a class is
   * kept, and the end of a share.
   */
  mendDates(nowMs: number): Promise<string[]>
}

/**
 * Calls take effect in the order in which they are made: an append may be sent before the one before it is durable, and
 * is refused with 'sequence-gap' if that one failed. A write resolves only when it survives a power cut. After
 * 'storage-failed' or 'storage-full' the caller cannot know whether that write is stored: ask `lastSeq` before going
 * on.
 */
export interface Store extends KeepingStore, WorkStore {
  /**
   * Opens a class with epoch 1, on this server's lease if one is named. Rejects with 'class-taken' for an id that is or
   * ever was in use and not deleted.
   */
  createClass(row: NewClass, serverId?: string): Promise<{ readonly ownerEpoch: number }>
  /**
   * Makes the caller the owner: every write with an older epoch is refused from now on with 'stale-owner'. Who names a
   * server is refused with 'leased' while another one's lease on the class runs; who names none has the store to
   * itself.
   */
  claim(classId: string, serverId?: string): Promise<{ readonly ownerEpoch: number }>
  /**
   * Begins or renews a server's lease: for so many ms from now, by the store's clock, no other server can claim its
   * classes. Gives the open classes that are still its own, with their epochs: what is missing was claimed by another
   * one while the lease did not run.
   */
  renewLease(server: LeaseHolder, forMs: number): Promise<{ readonly classId: string; readonly ownerEpoch: number }[]>
  /** Gives a server's classes up: others may claim them at once. */
  endLease(serverId: string): Promise<void>
  /** Ids of open classes on which no lease runs, the oldest first. */
  freeClasses(): Promise<string[]>
  /** Where a class is served; null for a code without an open class. */
  homeOf(classId: string): Promise<Home | null>
  /** All classes not yet closed, the oldest first: what a restarted server must bring back. */
  openClasses(): Promise<ClassRow[]>
  /** Null for one in the bin too: nobody finds it any more. */
  readClass(classId: string): Promise<ClassRow | null>
  /**
   * Allowed on a closed class too, so that names can be removed afterwards. `usedAtMs`: notes that the class was used
   * then; absent: it was not.
   */
  updateBody(classId: string, ownerEpoch: number, body: JsonValue, usedAtMs?: number): Promise<void>
  /**
   * Replaces the body of the class and those of some records, all or none, on a closed class too; with a body
   * of null all work goes too. A store with files of its own leaves no trace of what was there in them; a database lets
   * go of it in its own time.
   */
  rewrite(classId: string, ownerEpoch: number, body: JsonValue, records: readonly Rewritten[]): Promise<void>
  /**
   * Deletes a part of the work, the recordings and the log of a class; true while there is more. All classes wait for
   * the same disk, so a long one is deleted in parts before `deleteClass`.
   */
  trimClass(classId: string, ownerEpoch: number): Promise<boolean>
  /** Refuses later appends with 'class-closed'; reading goes on. Closing twice keeps the first time. */
  closeClass(classId: string, ownerEpoch: number, atMs: number): Promise<void>
  /** Removes the class, its work, its log, its recordings and their shares, irrevocably. */
  deleteClass(classId: string, ownerEpoch: number): Promise<void>
  /**
   * Stores all of the records or none, numbered firstSeq, firstSeq + 1, ...; firstSeq must be lastSeq + 1.
   * A repeated (classId, author, clientSeq), both set, is refused with 'duplicate-input'.
   */
  append(
    classId: string,
    ownerEpoch: number,
    firstSeq: number,
    records: readonly NewRecord[],
  ): Promise<{ readonly lastSeq: number }>
  /** In order of `seq`; empty for an unknown class. */
  read(classId: string, filter?: RecordFilter): Promise<StoredRecord[]>
  /**
   * 0 for a class without records. Rejects with 'unknown-class', and with 'stale-owner' whoever names an epoch that is
   * over: what stands there may be another's.
   */
  lastSeq(classId: string, ownerEpoch?: number): Promise<number>
  createRecording(recording: NewRecording, ownerEpoch: number): Promise<void>
  /** Null for one that is unknown, or whose class is in the bin. */
  readRecording(recordingId: string): Promise<NewRecording | null>
  /**
   * The first `limit` records of a recording from `fromSeq` on, in order: those of its class and round with its cluster
   * or with none. Rejects with 'unknown-recording', so that one that was deleted meanwhile does not seem to end here.
   */
  readRecorded(recordingId: string, fromSeq: number, limit: number): Promise<RawRecord[]>
  /** The facts of a finished round, compressed by the caller: a cache that may be thrown away. Null for none. */
  readFacts(recordingId: string): Promise<Uint8Array | null>
  /** By round and cluster. */
  listRecordings(classId: string): Promise<NewRecording[]>
  /** Replaces what was there. No epoch: facts follow from the records, whoever computed them. */
  saveFacts(recordingId: string, facts: Uint8Array): Promise<void>
  /**
   * No epoch for shares: they are the recording's, which nobody changes any more, and of a closed class too. Rejects
   * with 'share-taken' for an id in use.
   */
  createShare(share: Share): Promise<void>
  /** Whether or not its time is over; null for one that is unknown or removed. */
  readShare(shareId: string): Promise<Share | null>
  /** By `untilMs`, then by id; empty for an unknown recording. */
  listShares(recordingId: string): Promise<Share[]>
  /** Removes it from this recording; nothing happens when there is no such share. */
  removeShare(recordingId: string, shareId: string): Promise<void>
  /** Removes all whose time was over before this moment. */
  removeSharesBefore(atMs: number): Promise<void>
  /** Finishes what was asked before, then lets the folder go. Later calls reject with 'store-closed'. */
  close(): Promise<void>
}
