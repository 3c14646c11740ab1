import { getOrInsert } from '#shared/util/collections.ts'
import { StoreError } from '../store/types.ts'
import type { NewRecord, ClassStore, StoredRecord } from '../store/types.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { RecordingEntry, RecordingHeader } from '#shared/recording/format.ts'

/** An append that stored nothing. The message is meant for the user, and the error is not fatal to the class. */
export class NotStoredError extends Error {
  override name = 'NotStored'
  readonly reason: ServerError
  constructor(reason: ServerError) {
    super(reason.code)
    this.reason = reason
  }
}

export interface LogEvents {
  /** Called when the storage fails. The class should pause. `recovered` follows, unless the write was refused. */
  failed(why: string, isRefusal: boolean): void
  /** Called when the storage responds again. `wasFull` says whether it had run out of space. */
  recovered(wasFull: boolean): void
  /** Called when this server has lost the class, or the class is gone. The server must stop serving it. */
  lost(why: string): void
  /** Called with the records of each append, before they are written. */
  appending?(records: readonly NewRecord[]): void
}

interface PendingAppend {
  readonly records: readonly NewRecord[]
  resolve(): void
  reject(error: NotStoredError): void
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Interval between polls of the store after a failure. */
const RETRY_MS = 500
/** Maximum number of queued appends per class. Further appends are rejected immediately. */
const PENDING_MAX = 1_024

/**
 * The ordered log of one class. One write is in flight at a time, and the appends that arrive meanwhile form the next
 * write, so a rejected write leaves no gap in the sequence numbers. After a storage failure the outcome of a write is
 * unknown, so the log polls the store and settles the appends only once it knows.
 */
export class ClassLog {
  readonly #store: ClassStore
  readonly #classId: string
  readonly #ownerEpoch: number
  readonly #events: LogEvents
  /** The stored and in-flight inputs by author and sequence number, for deduplication. */
  readonly #priorAppend = new Map<string, Map<number, Promise<void>>>()
  #lastSeq = 0
  #pending: PendingAppend[] = []
  #writing: Promise<void> | null = null
  #closed = false

  constructor(store: ClassStore, classId: string, ownerEpoch: number, events: LogEvents) {
    this.#store = store
    this.#classId = classId
    this.#ownerEpoch = ownerEpoch
    this.#events = events
  }

  /** The sequence number of the last record known to be stored, or 0 if there is none. */
  get lastSeq(): number {
    return this.#lastSeq
  }

  /** Loads the next batch of previously stored records. All batches must be loaded before the first append. */
  load(stored: readonly StoredRecord[]): void {
    const done = Promise.resolve()
    this.#lastSeq = stored.at(-1)?.seq ?? this.#lastSeq
    for (const record of stored) this.#trackInput(record, done)
  }

  /** Returns the promise of the earlier append of an author's input `seq`, or undefined if there was none. */
  priorAppend(author: string, seq: number): Promise<void> | undefined {
    return this.#priorAppend.get(author)?.get(seq)
  }

  /** Returns the author's highest sequence number plus one. */
  nextSeq(author: string): number {
    let last = 0
    for (const seq of this.#priorAppend.get(author)?.keys() ?? []) if (seq > last) last = seq
    return last + 1
  }

  /**
   * Appends the records atomically. Resolves once they are durable. Rejects with `NotStoredError` if they were not
   * stored.
   */
  append(records: readonly NewRecord[]): Promise<void> {
    if (this.#closed) return Promise.reject(new NotStoredError({ code: 'class-moved' }))
    if (this.#pending.length >= PENDING_MAX) return Promise.reject(new NotStoredError({ code: 'storage-overloaded' }))
    this.#events.appending?.(records)
    const done = new Promise<void>((resolve, reject) => {
      this.#pending.push({ records, resolve, reject })
    })
    for (const record of records) this.#trackInput(record, done)
    // Forgets failed inputs so that they can be resent. The handler also prevents an unhandled rejection if the caller
    // awaits the promise later.
    done.catch(() => {
      for (const record of records) this.#untrackInput(record)
    })
    this.#writing ??= this.#write()
    return done
  }

  /** Resolves once no write is pending. */
  async settled(): Promise<void> {
    await this.#writing
  }

  /** Rejects further appends and waits for the pending ones. */
  async close(): Promise<void> {
    this.#closed = true
    await this.#writing
  }

  #trackInput({ author, clientSeq }: NewRecord, done: Promise<void>): void {
    if (author === null || clientSeq === null) return
    getOrInsert(this.#priorAppend, author, () => new Map()).set(clientSeq, done)
  }

  #untrackInput({ author, clientSeq }: NewRecord): void {
    if (author !== null && clientSeq !== null) this.#priorAppend.get(author)?.delete(clientSeq)
  }

  async #write(): Promise<void> {
    // Yield once, so that appends made in the same synchronous run are batched into one write.
    await Promise.resolve()
    while (this.#pending.length > 0) {
      const group = this.#pending
      this.#pending = []
      const records = group.flatMap(append => append.records)
      const refusal = await this.#storeAll(records)
      if (refusal === null) {
        this.#lastSeq += records.length
        for (const append of group) append.resolve()
      } else for (const append of group) append.reject(new NotStoredError(refusal))
    }
    this.#writing = null
  }

  /** Stores the records atomically. Returns null on success, otherwise a message for the user. */
  async #storeAll(records: readonly NewRecord[]): Promise<ServerError | null> {
    if (records.length === 0) return null
    try {
      await this.#store.append(this.#classId, this.#ownerEpoch, this.#lastSeq + 1, records)
      return null
    } catch (error) {
      if (!(error instanceof StoreError)) return this.#reportLost(reasonOf(error))
      if (error.code === 'overloaded') return { code: 'storage-overloaded' }
      if (error.isRefusal) {
        this.#events.failed(error.message, true)
        return { code: 'storage-refused' }
      }
      return error.isStorageFailure
        ? this.#resolveUnknownOutcome(records.length, error)
        : this.#reportLost(error.message)
    }
  }

  #reportLost(why: string): ServerError {
    this.#closed = true
    this.#events.lost(why)
    return { code: 'class-moved' }
  }

  /** After a storage failure, polls the store until it learns whether the write of `count` records was stored. */
  async #resolveUnknownOutcome(count: number, failure: StoreError): Promise<ServerError | null> {
    this.#events.failed(failure.message, false)
    for (;;) {
      try {
        const last = await this.#store.lastSeq(this.#classId, this.#ownerEpoch)
        this.#events.recovered(failure.code === 'storage-full')
        return last >= this.#lastSeq + count ? null : failure.writeFailure
      } catch (error) {
        if (!(error instanceof StoreError && error.isTransient) || this.#closed)
          return this.#reportLost(reasonOf(error))
      }
      await new Promise(resolve => {
        setTimeout(resolve, RETRY_MS)
      })
    }
  }
}

/** The header and the log entries of one cluster. */
export interface ClusterLog {
  header: RecordingHeader
  entries: readonly RecordingEntry[]
}
/** The idempotency key of a request: its author and sequence number. Null for inputs that are never resent. */
export type IdempotencyKey = { author: string; seq: number } | null
/** A log entry for the cluster with the given index, or for all clusters if `cluster` is null. */
interface ClusterEntry {
  readonly cluster: number | null
  readonly entry: RecordingEntry
}

/** Appends the entries of one round to the log of its class. */
export class RoundLog {
  readonly #log: ClassLog
  readonly #round: number

  constructor(log: ClassLog, round: number) {
    this.#log = log
    this.#round = round
  }

  /**
   * Appends the entries atomically. Resolves once they are durable, or rejects with `NotStoredError` if none was
   * stored.
   */
  append(entries: readonly ClusterEntry[], requestId: IdempotencyKey = null): Promise<void> {
    return this.#log.append(
      entries.map(({ cluster, entry }, index) => {
        // Only the first record carries the idempotency key. That suffices because the append is atomic.
        const key = index === 0 ? requestId : null
        return { round: this.#round, cluster, author: key?.author ?? null, clientSeq: key?.seq ?? null, body: entry }
      }),
    )
  }

  /** Appends an entry that can be recomputed, without waiting for it. A failed write is ignored. */
  appendBestEffort(cluster: number, entry: RecordingEntry): void {
    this.append([{ cluster, entry }]).catch(ignoreNotStored)
  }
}

export function ignoreNotStored(error: unknown): void {
  if (!(error instanceof NotStoredError)) throw error
}
