// Limits the work of unverified names, which anybody with a class's code can add.
//
// The unverified names of a class share an allowance that an honest class does not use up. A flood can, so each name
// also has a reserve that nobody else can touch. It counts only what that name adds while the allowance is full.
// Earlier names have larger reserves, because a flood's names come after those of the students whom it would harm. A
// class's unverified work thus never exceeds the allowance and all reserves together.

import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { sum, sumBy } from '#shared/util/arithmetic.ts'
import { MB } from '../store/limits.ts'
import type { Store } from '../store/types.ts'

/** 300 students who each week hand in a round and four worksheets, all of them twice, store 140 MB in 15 weeks. */
const ALLOWANCE_BYTES_MAX = 150 * MB
/** The largest share of the server's storage limit that one allowance takes. */
const SERVER_SHARE_MAX = 0.1
/** The reserves of a full roster together, as a share of the allowance. */
const RESERVES_SHARE = 0.5
/** The name with this many before it has half the reserve of the first. */
const HALF_RESERVE_RANK = 30
/** Measuring reads all work of a class, which is too slow for every write. */
const MEASUREMENT_LIFETIME_MS = 10_000

const weightOf = (rank: number): number => 1 / (rank + HALF_RESERVE_RANK)
const TOTAL_WEIGHT = sum(Array.from({ length: TYPED_NAMES_MAX }, (_, rank) => weightOf(rank)))

/** Returns the reserve of the typed name that has `rank` others before it, in bytes. */
export const reserveBytesOf = (allowanceBytes: number, rank: number): number =>
  (RESERVES_SHARE * allowanceBytes * weightOf(rank)) / TOTAL_WEIGHT

export interface Allowance {
  readonly bytes: number
  /**
   * The size of the whole class at which the allowance is full: `bytes`, and all else that the class held when it was
   * measured. The store counts that size anyway, so it can check it in the transaction of each write, on any server.
   */
  readonly classBytesMax: number
}

/** The allowances of the classes to which unverified names are writing. */
export class Allowances {
  readonly #store: Store
  readonly #recent = new Map<string, Promise<Allowance>>()

  constructor(store: Store) {
    this.#store = store
  }

  /** Returns the allowance of a class. Rejects with `StoreError`. */
  read(code: string, record: ClassRecord): Promise<Allowance> {
    const recent = this.#recent.get(code)
    if (recent !== undefined) return recent
    const measured = this.#measure(code, record)
    const forget = (): void => void this.#recent.delete(code)
    measured.then(() => setTimeout(forget, MEASUREMENT_LIFETIME_MS).unref(), forget)
    this.#recent.set(code, measured)
    return measured
  }

  async #measure(code: string, record: ClassRecord): Promise<Allowance> {
    const [server, { classBytes, studentBytes }] = await Promise.all([
      this.#store.readUsage(),
      this.#store.measureWork(code),
    ])
    // The work of evicted names counts until it is deleted.
    const verifiedBytes = sumBy(record.students.filter(hasPersonalLink), ({ id }) => studentBytes.get(id) ?? 0)
    const unverifiedBytes = sum([...studentBytes.values()]) - verifiedBytes
    const bytes = Math.min(ALLOWANCE_BYTES_MAX, SERVER_SHARE_MAX * server.bytesMax)
    return { bytes, classBytesMax: classBytes - unverifiedBytes + bytes }
  }
}
