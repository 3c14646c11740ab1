import type { Entry, Header } from '#shared/recording/format.ts'
import { NotStored } from './class-log.ts'
import type { ClassLog } from './class-log.ts'

/** What stands in the log for one cluster: its header and its entries. */
export interface Logged {
  header: Header
  entries: readonly Entry[]
}
/** Who asked: an input is never applied twice for the same author and number. Null where nobody retries. */
export type Asked = { author: string; seq: number } | null
/** An entry of one cluster, by its index, or of all of them where that is null. */
export interface ClusterEntry {
  readonly cluster: number | null
  readonly entry: Entry
}

/** What one round writes into the log of its class. */
export class RoundLog {
  readonly #log: ClassLog
  readonly #round: number

  constructor(log: ClassLog, round: number) {
    this.#log = log
    this.#round = round
  }

  /** Resolves when all of the entries are durable; rejects with `NotStored` when none of them is. */
  append(entries: readonly ClusterEntry[], asked: Asked = null): Promise<void> {
    return this.#log.append(
      entries.map(({ cluster, entry }, index) => {
        // Named in the first record alone: the records are stored together or not at all.
        const by = index === 0 ? asked : null
        return { round: this.#round, cluster, author: by?.author ?? null, clientSeq: by?.seq ?? null, body: entry }
      }),
    )
  }

  /** Writes down what could be reckoned again: if it fails, nothing is lost. */
  jot(cluster: number, entry: Entry): void {
    this.append([{ cluster, entry }]).catch(ignoreNotStored)
  }
}

export function ignoreNotStored(error: unknown): void {
  if (!(error instanceof NotStored)) throw error
}
