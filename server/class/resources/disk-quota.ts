import type { Entry } from '#shared/recording/format.ts'
import { WindowCounter } from '../../infra/rate-limits.ts'
import type { NewRecord } from '../../store/types.ts'

const MB = 1_000_000
/** What a class may store. 84 students who each act every other second write 50 MB in an hour. */
const CLASS_BYTES_MAX = 200 * MB
/** The instructor is warned at this share of it. */
const WARNING_SHARE = 0.8
/** Of that for plans, which are long and are written once for each cluster: some 500 changes in the largest class. */
const PLANS_BYTES_MAX = 10 * MB
/** Whole MB of plans of all classes of a network in an hour. Beyond them a class still has its first one. */
const NETWORK_PLANS_MB_MAX = 50
const HOUR_MS = 3_600_000
/** What a record takes besides its body: its columns, and its place in three indexes. */
const ROW_BYTES = 100
/** What a finished cluster keeps beside the log: its header, and each fact, packed. */
const HEADER_BYTES = 1_000
const KEPT_FACT_BYTES = 16

/** What all classes of a server are held to. */
export interface DiskLimits {
  readonly classBytesMax: number
  /** MB of plans, by network. */
  readonly plansMb: WindowCounter
}

export const diskLimits = (classBytesMax = CLASS_BYTES_MAX): DiskLimits => ({
  classBytesMax,
  plansMb: new WindowCounter(NETWORK_PLANS_MB_MAX, HOUR_MS),
})

export interface QuotaEvents {
  /** Little is left. `text`: for the instructor. */
  low(text: string): void
  /** Said of every write beyond the quota: the round is to end, which takes a few more. */
  exceeded(text: string): void
}

// What stands in the log was written by this program.
const entryOf = ({ body }: NewRecord): Entry => body as Entry

const isPlan = (entry: Entry): boolean => entry.t === 'input' && entry.input.kind === 'plan'

/** About what a record takes in the log, in bytes. */
export const bytesOf = ({ body }: NewRecord): number => ROW_BYTES + Buffer.byteLength(JSON.stringify(body))

/** How much of the disk a class has used. Counted from its log alone, so a restart gives nothing back. */
export class DiskQuota {
  readonly #limits: DiskLimits
  readonly #events: QuotaEvents
  #bytes = 0
  #plansBytes = 0
  #hasWarned = false

  constructor(limits: DiskLimits, events: QuotaEvents) {
    this.#limits = limits
    this.#events = events
  }

  /** Why no more is played in this class; null while there is room. */
  get refusal(): string | null {
    const { classBytesMax } = this.#limits
    return this.#bytes < classBytesMax
      ? null
      : `This class has used its ${classBytesMax / MB} MB on the server. Its rounds are kept. Open a new class to play on.`
  }

  /** Counts records that are in the log. */
  count(records: readonly NewRecord[]): void {
    for (const record of records) {
      const entry = entryOf(record)
      const bytes = bytesOf(record)
      this.#bytes += bytes + (entry.t === 'closed' ? HEADER_BYTES + entry.facts * KEPT_FACT_BYTES : 0)
      if (isPlan(entry)) this.#plansBytes += bytes
    }
  }

  /** Counts records that are about to be written, and gives null; or says why they may not be. `nowMs`: wall time. */
  admit(records: readonly NewRecord[], network: string, nowMs: number): string | null {
    const { plansMb, classBytesMax } = this.#limits
    const beforeMb = Math.floor(this.#plansBytes / MB)
    if (records.map(entryOf).some(isPlan)) {
      if (this.#plansBytes >= PLANS_BYTES_MAX)
        return `This class has used its ${PLANS_BYTES_MAX / MB} MB for plans. Set faults off by hand, or open a new class.`
      if (beforeMb > 0 && plansMb.isOver(network, nowMs))
        return 'Too many plans came from this network. Set faults off by hand, or try again in an hour.'
    }
    this.count(records)
    if (this.#plansBytes >= (beforeMb + 1) * MB) plansMb.note(network, nowMs)
    if (this.refusal !== null) this.#events.exceeded(this.refusal)
    else if (!this.#hasWarned && this.#bytes >= classBytesMax * WARNING_SHARE) {
      this.#hasWarned = true
      this.#events.low(
        `This class has used most of its ${classBytesMax / MB} MB on the server. Open a new class after this round.`,
      )
    }
    return null
  }
}
