import type { RecordingEntry, RecordingHeader } from '#shared/recording/format.ts'
import { NotStoredError } from './class-log.ts'
import type { ClassLog } from './class-log.ts'

/** The header and the log entries of one cluster. */
export interface ClusterLog {
  header: RecordingHeader
  entries: readonly RecordingEntry[]
}
/** The idempotency key of a request: its author and sequence number. Null for inputs that are never resent. */
export type IdempotencyKey = { author: string; seq: number } | null
/** A log entry for the cluster with the given index, or for all clusters if `cluster` is null. */
export interface ClusterEntry {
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
