import { byteLength } from '#platform'
import type { RecordingEntry } from '#shared/recording/format.ts'
import type { ServerError, ServerReason } from '#shared/wire/errors.ts'
import { MB, ROW_BYTES } from '../../store/limits.ts'
import type { NewRecord } from '../../store/types.ts'

/** Default storage quota of a class. 300 students use up to 15 MB in a round. */
export const CLASS_BYTES_MAX = 1_000 * MB
/** Fraction of a storage limit at which instructors are warned. */
export const WARNING_SHARE = 0.8
/**
 * Storage that a cluster's finished round needs outside the log: `HEADER_BYTES` for its recording header, plus
 * `STORED_FACT_BYTES` for each compressed fact.
 */
const HEADER_BYTES = 1_000
const STORED_FACT_BYTES = 16

export interface QuotaEvents {
  /** Called once when the quota is nearly used up. `reason` is a warning for the instructor. */
  low(reason: ServerReason): void
  /** Called for every write over the quota. The write is still allowed, because ending the round takes a few more. */
  exceeded(reason: ServerReason): void
}

// The cast is safe because only this program writes the log.
const entryOf = ({ body }: NewRecord): RecordingEntry => body as RecordingEntry

/** Estimates the stored size of a log record, in bytes. */
export const estimateRecordBytes = ({ body }: NewRecord): number => ROW_BYTES + byteLength(JSON.stringify(body))

/** Tracks the disk usage of a class. Usage is computed from the log, so a restart does not reset it. */
export class DiskQuota {
  readonly #bytesMax: number
  readonly #events: QuotaEvents
  #bytes = 0
  #hasWarned = false

  constructor(bytesMax: number, events: QuotaEvents) {
    this.#bytesMax = bytesMax
    this.#events = events
  }

  /** The reason why no further round may start, or null while the class is within its quota. */
  get refusal(): ServerError | null {
    return this.#bytes < this.#bytesMax ? null : { code: 'class-quota-exceeded', maxMb: this.#bytesMax / MB }
  }

  /** Adds records to the usage without checking any limit. */
  count(records: readonly NewRecord[]): void {
    for (const record of records) {
      const entry = entryOf(record)
      this.#bytes += estimateRecordBytes(record)
      if (entry.t === 'closed') this.#bytes += HEADER_BYTES + entry.facts * STORED_FACT_BYTES
    }
  }

  /** Counts records that are about to be written, and reports a quota that is nearly or fully used. */
  charge(records: readonly NewRecord[]): void {
    this.count(records)
    if (this.refusal !== null) this.#events.exceeded(this.refusal)
    else if (!this.#hasWarned && this.#bytes >= this.#bytesMax * WARNING_SHARE) {
      this.#hasWarned = true
      this.#events.low({ code: 'class-quota-low', maxMb: this.#bytesMax / MB })
    }
  }
}
