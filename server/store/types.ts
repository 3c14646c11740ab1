// The storage interface, which the SQLite and PostgreSQL backends implement. A store holds classes, their logs of
// records, recordings, results, share links and students' work. The bodies of classes and records are opaque to it.
// Both backends must pass the contract tests in test/server/store/contract.ts.

import type { WorkStore } from './coursework/types.ts'

/**
 * A JSON value. It uses `object` instead of an index signature so that interface types fit without a cast. Callers must
 * validate what they read back, like any external data.
 */
export type JsonValue = null | boolean | number | string | object

/** A stored class. All personal data (names, token hashes, settings) is in `body`, so that it can be erased at once. */
export interface ClassRow {
  readonly classId: string // the class code that students type
  readonly createdAtMs: number
  readonly instructorSecretHash: string
  readonly body: JsonValue
  readonly open: boolean
  readonly closedAtMs: number | null
}

export type NewClass = Pick<ClassRow, 'classId' | 'createdAtMs' | 'instructorSecretHash' | 'body'>

/** A record of a class's log: an input, a watermark, a digest or a round's header. */
export interface NewRecord {
  readonly round: number
  readonly cluster: number | null // null: applies to every cluster of the round
  readonly author: string | null // 'host', 'seat:3'; null for watermarks, digests and headers
  readonly clientSeq: number | null // the author's sequence number; null if the record is never retried
  readonly body: JsonValue
}

export interface StoredRecord extends NewRecord {
  readonly seq: number // 1, 2, 3, ... without gaps within a class
}

/** A filter on the records of a class. Omitted fields match everything. */
export interface RecordFilter {
  readonly round?: number | undefined
  readonly fromSeq?: number | undefined // inclusive
  readonly limit?: number | undefined
}

/**
 * The stored row of a recording. It assigns an id to one cluster's part of one round, so that its replay can be linked
 * to.
 */
export interface NewRecording {
  readonly recordingId: string
  readonly classId: string
  readonly round: number
  readonly cluster: number
  readonly header: JsonValue
  /** When the round began, in Unix ms. Absent if an earlier version recorded it. */
  readonly startedAtMs?: number
}

/** A record whose body is still JSON text, for callers that parse it in another thread. */
export interface RawRecord {
  readonly seq: number
  readonly body: string
}

/**
 * A share link. Its id can be used in place of the recording's id until `untilMs` (Unix ms). `names` says whether the
 * link reveals the students' names. `scores` is set if it reveals their scores and answers too.
 */
export interface ShareLink {
  readonly shareId: string
  readonly recordingId: string
  readonly names: boolean
  readonly scores?: true
  readonly untilMs: number
}

/** The limit on the share links of a recording: at most `activeMax` that have not expired at `nowMs`. */
interface ShareLimit {
  /** The class of the recording. */
  readonly classId: string
  readonly activeMax: number
  readonly nowMs: number
}

/** A class with the hash of the instructor key that it had when a request was authenticated. */
export type KeyGuard = Pick<ClassRow, 'classId' | 'instructorSecretHash'>

/** Who owns an open class. */
export interface ClassOwner {
  readonly classId: string
  /** The fencing token. Every claim increments it. */
  readonly ownerEpoch: number
  /** The Colyseus process that claimed the class last, and may have died since. Null if it has released the class. */
  readonly processId: string | null
}

/**
 * The retention state of a class, in Unix ms. `usedAtMs` is null until the first use is recorded. `keepUntilMs` is the
 * date that the instructor chose, or null for the default retention.
 */
export interface RetentionState {
  readonly usedAtMs: number | null
  readonly keepUntilMs: number | null
  /** When the class was moved to the bin (soft-deleted), or null if it is not in the bin. */
  readonly binnedAtMs: number | null
}

/**
 * The persisted history of the servers' wall clocks, used to detect a wrong date. Times are Unix ms. See
 * `server/ownership/wall-clock.ts` for the fields and the rule.
 */
export interface ClockHistory {
  readonly ranMs: number
  readonly sureMs: number
  readonly dayMs: number
  readonly doubtedDays: number
}

/** Cutoffs for expiry: a closed class expires if unused since `closedBeforeMs`, an open one since `openBeforeMs`. */
export interface ExpiryCutoffs {
  readonly nowMs: number
  readonly closedBeforeMs: number
  readonly openBeforeMs: number
  /** Extra retention for a class with submitted work. Default: 0. */
  readonly withWorkLongerMs?: number
}

/** A class that has been unused beyond its cutoff, or is in the bin. */
export interface ExpiredClass {
  readonly classId: string
  readonly binnedAtMs: number | null
  /** Null if the class has rows besides its body: see `hasRows`. */
  readonly bodyJson: string | null
}

/** Cutoff for permanent deletion: selects classes that were moved to the bin at or before `binnedBeforeMs`. */
interface PurgeCutoff {
  readonly nowMs: number
  readonly binnedBeforeMs: number
}

/** A replacement body for a stored record. */
export interface RecordRewrite {
  readonly seq: number
  readonly body: JsonValue
}

export type StoreErrorCode =
  | 'stale-owner' // another process has acquired the class since: stop serving it
  | 'sequence-gap' // firstSeq is not the next sequence number
  | 'duplicate-input' // (author, clientSeq) is already stored: acknowledge it again, but do not apply it
  | 'class-taken'
  | 'recording-taken'
  | 'share-taken'
  | 'stale-key' // the instructor key was replaced after the request was authenticated
  | 'work-changed' // a concurrent write to the same work item came first: read it again
  | 'has-submissions' // an item that was to be withdrawn has been submitted
  | 'too-many-items' // the student has the maximum number of work items
  | 'quota-exceeded' // the student's work would exceed their storage quota
  | 'class-limit' // the class would exceed the size that the write allows: nothing was stored
  | 'storage-limit' // the classes together would exceed the limit on total storage: nothing was stored
  | 'unknown-class'
  | 'unknown-recording'
  | 'class-closed'
  | 'overloaded' // too many pending calls or bytes: nothing was stored, retry later
  | 'in-use' // another live process has the data directory open
  | 'storage-failed' // the disk or database failed: the write may or may not be stored; retry once it recovers
  | 'storage-full' // like 'storage-failed', caused by a lack of space
  | 'storage-refused' // invalid data, a constraint or a missing right: nothing was stored, and a retry would fail too
  | 'store-closed'

/** The error with which every store call rejects. `message` is a sentence fit for the log or for an instructor. */
export class StoreError extends Error {
  readonly code: StoreErrorCode

  constructor(code: StoreErrorCode, message: string) {
    super(message)
    this.name = 'StoreError'
    this.code = code
  }

  /** Whether the error is transient: the caller has not lost the class, and the same call may succeed later. */
  get isTransient(): boolean {
    return this.code === 'overloaded' || this.isStorageFailure
  }

  /** Whether the storage will keep refusing this call. The caller has not lost the class, and other calls may work. */
  get isRefusal(): boolean {
    return this.code === 'storage-refused'
  }

  /** The reason that a user is given for a write that failed with this error. */
  get writeFailure(): { readonly code: 'storage-refused' | 'storage-full' | 'write-failed' } {
    return { code: this.code === 'storage-refused' || this.code === 'storage-full' ? this.code : 'write-failed' }
  }

  /** Whether the storage itself failed, so that the outcome of the call is unknown. */
  get isStorageFailure(): boolean {
    return this.code === 'storage-failed' || this.code === 'storage-full'
  }
}

/** The store's calls for retention, the bin (soft deletion) and the clock history. */
export interface RetentionStore {
  readRetention(classId: string): Promise<RetentionState | null>
  /** Marks a class as used. It takes no epoch, and does nothing if the class is unknown, binned or being deleted. */
  recordRead(classId: string, nowMs: number): Promise<void>
  /** Returns whether a class has a recording, a student's work or draft, or a saved lesson. */
  hasRows(classId: string): Promise<boolean>
  /**
   * Sets the date until which a class is retained; null restores the default. It takes no epoch, because retention does
   * not depend on the owner. Rejects with 'unknown-class'.
   */
  setRetention(classId: string, untilMs: number | null): Promise<void>
  /** Retains a class until at least `untilMs`. It never shortens the retention. Does nothing for an unknown class. */
  extendRetention(classId: string, untilMs: number): Promise<void>
  /** Returns the classes that `binUnused` would move to the bin, and those that are in it. */
  listExpired(cutoffs: ExpiryCutoffs): Promise<ExpiredClass[]>
  /**
   * Moves the least recently used expired class to the bin and returns its id, or null if there is none. A class whose
   * `keepUntilMs` has not passed is exempt, and one with no recorded use counts as used now. A binned class is closed,
   * and lookups no longer find it or its recordings. With `onlyId`, it moves only that class, and not if it `hasRows`.
   */
  binUnused(cutoffs: ExpiryCutoffs, onlyId?: string): Promise<string | null>
  /** Returns the class if it is in the bin, otherwise null. */
  readBinned(classId: string): Promise<ClassRow | null>
  /**
   * Takes a class out of the bin and marks it as used at `nowMs`. It stays closed. Rejects with 'unknown-class' if it
   * is not in the bin.
   */
  unbin(classId: string, nowMs: number): Promise<void>
  /**
   * Acquires the least recently used binned class for permanent deletion, or returns null if none is due. Erases its
   * body and secret hash at once; the caller becomes its owner and must delete the rest. A class whose deletion has
   * already begun (`usedAtMs` is 0) comes first, even if another caller is still deleting it.
   */
  takeBinned(cutoff: PurgeCutoff): Promise<{ readonly classId: string; readonly ownerEpoch: number } | null>
  /** Returns null if no server has recorded its clock yet. */
  readDates(): Promise<ClockHistory | null>
  writeDates(dates: ClockHistory): Promise<void>
  /**
   * Repairs timestamps written by a clock that was ahead. Clamps last-use times to `nowMs`, takes classes binned after
   * `nowMs` out of the bin, and returns the ids of the latter. Dates that a user chose (retention, expiry of share
   * links) are left alone.
   */
  repairDates(nowMs: number): Promise<string[]>
}

/** The results of a recording, as JSON text. */
export interface ResultRow {
  readonly recordingId: string
  readonly body: string
}

/**
 * The store's calls for the results of finished rounds, which are deleted with their recordings. A scored result never
 * changes. The writes take no epoch, because every server derives the same result, also for a closed class.
 */
export interface ResultStore {
  /**
   * Stores the first result of a recording, or replaces an unscored one with a scored one. Does nothing otherwise.
   * Rejects with 'unknown-recording'.
   */
  saveResult(result: ResultRow, isScored: boolean): Promise<void>
  /** Replaces an unscored result with a scored one. Returns false if the recording has no result or a scored one. */
  replaceUnscoredResult(result: ResultRow): Promise<boolean>
  /** Returns the body of a recording's result, or null if it has none. */
  readResult(recordingId: string): Promise<string | null>
  /** Returns the results of a class, ordered by round and cluster. */
  listResults(classId: string): Promise<ResultRow[]>
  /** Returns the ids of the open, closed and binned classes that have a recording without a result, in order. */
  listClassesLackingResults(): Promise<string[]>
}

export type RoundKey = Pick<NewRecording, 'classId' | 'round'>

/**
 * The store's calls for the stories of finished rounds, as JSON text. They name no student, and are deleted with their
 * class. The write takes no epoch, because a batch never changes, and may be built for a closed class.
 */
export interface StoryStore {
  /** Stores a batch unless the round has one of that name, and returns the stored one. Rejects with 'unknown-class'. */
  saveStories(round: RoundKey, batch: string, body: string): Promise<string>
  readStories(round: RoundKey, batch: string): Promise<string | null>
}

/**
 * The store's calls for the lessons that instructors save. They are no part of the class's body, which is rewritten on
 * every change, but are erased with it. The writes take no epoch, because no server holds lessons in memory.
 */
export interface LessonStore {
  /**
   * Stores lessons in order, each in place of any with the same title. Resolves to false and stores none if the class
   * would have more than `countMax`. Rejects with 'unknown-class', also if it is in the bin or its body was erased.
   */
  saveLessons(classId: string, lessons: readonly { title: string; body: string }[], countMax: number): Promise<boolean>
  /** Returns the bodies of a class's lessons, the one that was saved last first. */
  listLessons(classId: string): Promise<string[]>
  /** Does nothing if there is no such lesson. */
  removeLesson(classId: string, title: string): Promise<void>
}

/** The storage that all classes use together, and the limit on it. */
export interface StorageUsage {
  readonly bytes: number
  readonly bytesMax: number
}

/**
 * The store's calls for the limit on total storage. These calls reject with 'storage-limit' if they would leave the
 * total above it: `createClass`, `saveLessons`, `putWork` with a quota, and `updateBody` with `isLimited`.
 */
export interface UsageStore {
  readUsage(): Promise<StorageUsage>
  /** Sets the limit for all servers on this store. Null restores the default. */
  setStorageLimit(bytesMax: number | null): Promise<void>
}

/** A class as an operator sees it. Times are Unix ms. */
export interface ClassListing extends Pick<RetentionState, 'usedAtMs' | 'binnedAtMs'> {
  readonly classId: string
  readonly createdAtMs: number
  readonly closedAtMs: number | null
  readonly bodyJson: string
  /** The number of worksheets and homework rounds that have been submitted. */
  readonly submissions: number
  /** The storage that the class counts towards the limit on the total. */
  readonly bytes: number
}

/**
 * The store's calls for an operator. The changes need no epoch. They increment it, so that a server that holds the
 * class in memory cannot overwrite them.
 */
export interface OperatorStore {
  /** Counts the classes that `listClasses` returns. */
  countClasses(): Promise<number>
  /** Returns the open, closed and binned classes, oldest first. */
  listClasses(): Promise<ClassListing[]>
  /**
   * Atomically replaces the hash of the instructor's secret and the field `keys` of the body, unless the body has been
   * erased. Rejects with 'unknown-class'.
   */
  replaceKeys(classId: string, instructorSecretHash: string, keys: JsonValue): Promise<void>
  /**
   * Atomically invalidates all personal links of a class. Their hashes are replaced with `unusedHash`, which must be
   * secret and match no token. New links become valid when an instructor fetches them. Rejects with 'unknown-class'.
   */
  revokePersonalLinks(classId: string, unusedHash: string): Promise<void>
  /** Removes the share links to all recordings of a class. */
  removeSharesOfClass(classId: string): Promise<void>
  /** Acquires any class for permanent deletion, as `takeBinned` does. Returns null if there is no such class. */
  takeForDeletion(classId: string, nowMs: number): Promise<{ readonly ownerEpoch: number } | null>
}

/**
 * Calls take effect in the order in which they are made. An append may be issued before the previous one is durable,
 * and rejects with 'sequence-gap' if that one failed. A write resolves only once it would survive a power failure.
 * After 'storage-failed' or 'storage-full' the outcome of the write is unknown: call `lastSeq` before continuing.
 *
 * `findOwner`, `listOwned` and `ping` are exempt from that order: they may overtake other calls. Text outside JSON that
 * contains NUL or a lone surrogate is never found, and writing it rejects with 'storage-refused'.
 */
export interface Store
  extends RetentionStore, WorkStore, ResultStore, StoryStore, LessonStore, UsageStore, OperatorStore {
  /**
   * Creates an open class with epoch 1, owned by `processId` if given. Rejects with 'class-taken' if a class with this
   * id exists, even a closed one.
   */
  createClass(row: NewClass, processId?: string): Promise<{ readonly ownerEpoch: number }>
  /**
   * Makes `processId` the owner of a class and increments the epoch, if that is still `expectedEpoch`. From then on,
   * writes with an older epoch reject with 'stale-owner'. So do all but one of several concurrent claims.
   */
  claim(classId: string, expectedEpoch: number, processId: string): Promise<{ readonly ownerEpoch: number }>
  /** Records that no process owns the class, so that the next one need not wait. Does nothing with an old epoch. */
  release(classId: string, ownerEpoch: number): Promise<void>
  /**
   * Increments the epoch unconditionally, for a change to a class that is not served, such as a closed one. No process
   * owns the class afterwards.
   */
  acquire(classId: string): Promise<{ readonly ownerEpoch: number }>
  /** Returns null if no open class has this id. */
  findOwner(classId: string): Promise<ClassOwner | null>
  /** Returns the open classes that a process owns, ordered by id. */
  listOwned(processId: string): Promise<ClassOwner[]>
  /** Resolves if the storage responds. Readiness probes call it. */
  ping(): Promise<void>
  /** Returns the owners of all open classes, oldest class first. */
  openClasses(): Promise<ClassOwner[]>
  /** Returns null if the class is unknown or in the bin. */
  readClass(classId: string): Promise<ClassRow | null>
  /**
   * Replaces the body of a class. Also allowed on a closed class, so that names can be removed later. If `usedAtMs` is
   * given, records it as the time of last use. Rejects with 'has-submissions', and changes nothing, if any student has
   * submitted one of `withdrawnItems`. With `isLimited`, the limit on total storage applies.
   */
  updateBody(
    classId: string,
    ownerEpoch: number,
    body: JsonValue,
    usedAtMs?: number,
    withdrawnItems?: readonly string[],
    isLimited?: boolean,
  ): Promise<void>
  /**
   * Atomically replaces the body of the class and the bodies of the given records, also on a closed class. A null
   * `body` also deletes all students' work. SQLite leaves no trace of the old data in its files; PostgreSQL reclaims it
   * later.
   */
  rewrite(classId: string, ownerEpoch: number, body: JsonValue, records: readonly RecordRewrite[]): Promise<void>
  /**
   * Deletes one batch of a class's work, recordings or log. Returns false once nothing is left. Call it repeatedly
   * before `deleteClass`, so that one large deletion does not block the writes of other classes.
   */
  trimClass(classId: string, ownerEpoch: number): Promise<boolean>
  /**
   * Closes a class: later appends reject with 'class-closed', but reads still work. Closing it again keeps the original
   * closing time.
   */
  closeClass(classId: string, ownerEpoch: number, atMs: number): Promise<void>
  /** Opens a closed class again. Rejects with 'unknown-class' if it is in the bin, or its body was erased. */
  reopenClass(classId: string, ownerEpoch: number): Promise<void>
  /** Permanently deletes the class with its work, log, recordings, results and share links. */
  deleteClass(classId: string, ownerEpoch: number): Promise<void>
  /**
   * Atomically appends the records, numbered from `firstSeq`, which must be `lastSeq` + 1. Rejects with
   * 'duplicate-input' if a non-null (author, clientSeq) pair already occurs in the class.
   */
  append(
    classId: string,
    ownerEpoch: number,
    firstSeq: number,
    records: readonly NewRecord[],
  ): Promise<{ readonly lastSeq: number }>
  /** Returns the matching records in `seq` order, or an empty array for an unknown class. */
  read(classId: string, filter?: RecordFilter): Promise<StoredRecord[]>
  /**
   * Returns the last sequence number, or 0 for an empty log. Rejects with 'unknown-class', or with 'stale-owner' if
   * `ownerEpoch` is given and outdated, because the last records may then be another owner's.
   */
  lastSeq(classId: string, ownerEpoch?: number): Promise<number>
  /**
   * Returns the time since the last append to the log, on the store's clock, so that the servers' clocks need not
   * agree. Null if the log is empty or version 1.0 wrote its last record.
   */
  logAgeMs(classId: string): Promise<number | null>
  createRecording(recording: NewRecording, ownerEpoch: number): Promise<void>
  /** Returns null if the recording is unknown or its class is in the bin. */
  readRecording(recordingId: string): Promise<NewRecording | null>
  /**
   * Returns up to `limit` records of a recording from `fromSeq` on, in order: the records of its round that belong to
   * its cluster or to all clusters. Rejects with 'unknown-recording', so that a recording deleted during a read does
   * not look complete.
   */
  readRecorded(recordingId: string, fromSeq: number, limit: number): Promise<RawRecord[]>
  /** Returns the facts of a finished round as the caller compressed them, or null if none are stored. */
  readFacts(recordingId: string): Promise<Uint8Array | null>
  /** Returns the recordings with a scored result but no facts, of open, closed and binned classes, in order. */
  listLackingFacts(): Promise<Pick<NewRecording, 'recordingId' | 'classId' | 'round' | 'cluster'>[]>
  /** Returns the recordings of a class, ordered by round and cluster, or only those at `places`, in their order. */
  listRecordings(classId: string, places?: readonly Pick<NewRecording, 'round' | 'cluster'>[]): Promise<NewRecording[]>
  /** Replaces the cached facts. It takes no epoch, because every server derives the same facts from the records. */
  saveFacts(recordingId: string, facts: Uint8Array): Promise<void>
  /**
   * Creates a share link. It takes no epoch, because a link belongs to an immutable recording and may be created for a
   * closed class. Rejects with 'share-taken' if the id is in use.
   *
   * With a `limit`, resolves to false and stores nothing if the recording has reached it. Otherwise it also retains the
   * class until the link expires, because recordings are deleted with their class.
   */
  createShare(share: ShareLink, limit?: ShareLimit): Promise<boolean>
  /** Returns the link even if it has expired, or null if it is unknown or was removed. */
  readShare(shareId: string): Promise<ShareLink | null>
  /** Returns the links ordered by `untilMs`, then by id. Empty for an unknown recording. */
  listShares(recordingId: string): Promise<ShareLink[]>
  /** Removes a link of this recording. Does nothing if there is no such link. */
  removeShare(recordingId: string, shareId: string): Promise<void>
  /** Removes all links that expired before `atMs`. */
  removeSharesBefore(atMs: number): Promise<void>
  /**
   * Returns a view of this store whose calls reject with 'stale-key' if the class's instructor key has been replaced.
   * The check is part of each call's transaction.
   */
  guardedByKey(guard: KeyGuard): Store
  /** Finishes the pending calls, then releases the storage. Later calls reject with 'store-closed'. */
  close(): Promise<void>
}

/** The calls that a running class makes. */
export type ClassStore = Pick<
  Store,
  | 'append'
  | 'read'
  | 'lastSeq'
  | 'updateBody'
  | 'closeClass'
  | 'createRecording'
  | 'listRecordings'
  | 'saveFacts'
  | 'saveResult'
  | 'countHandedIn'
  | 'trimWork'
>
