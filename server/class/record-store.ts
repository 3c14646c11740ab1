import type { Change, ClassRecord } from '#shared/classroom/class-record.ts'
import { followClass } from '#shared/lesson/sessions/moves.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import { StoreError } from '../store/types.ts'
import type { ClassRow, Store } from '../store/types.ts'

export type Kept = { ok: true; record: ClassRecord } | { ok: false; reason: string }

/** Why a change is refused that may well be made again. */
export const NOT_WRITTEN = 'The server could not write this down, so it was not done. Try again.'

/** A class's record as it is stored; null once all that is personal was taken out of it. */
export function recordOf({ body }: ClassRow): ClassRecord | null {
  // What has students is what this program stored itself.
  return typeof body === 'object' && body !== null && 'students' in body ? (body as ClassRecord) : null
}

/**
 * The record of a class as it is on disk. Changes go through one by one: each is reckoned from the record before it,
 * stored, and only then the record that everybody sees. So nothing is shown that a restart would not know.
 */
export class RecordStore {
  readonly #store: Store
  readonly #classId: string
  readonly #ownerEpoch: number
  readonly #lost: (why: string) => void
  /** The server's clock, in ms since 1970. */
  readonly wallMs: () => number
  #record: ClassRecord
  readonly #changes = new SerialQueue()

  constructor(
    store: Store,
    classId: string,
    ownerEpoch: number,
    record: ClassRecord,
    lost: (why: string) => void,
    wallMs: () => number = Date.now,
  ) {
    this.#store = store
    this.#classId = classId
    this.#ownerEpoch = ownerEpoch
    this.#record = record
    this.#lost = lost
    this.wallMs = wallMs
  }

  get record(): ClassRecord {
    return this.#record
  }

  /** `also` runs after the record is stored and before the next change; its failure is the caller's. */
  change(
    reckon: (record: ClassRecord) => Change,
    also: (record: ClassRecord) => Promise<void> | void = () => {},
  ): Promise<Kept> {
    return this.#changes.run(() => this.#one(reckon, also))
  }

  /** Notes that the class is in use, though nothing changes. */
  async noteUse(): Promise<void> {
    await this.change(record => ({ ok: true, record: { ...record } }))
  }

  /** Deletes the work of all who are not on the list any more; also what an earlier call has left when it failed. */
  dropStrayWork(): Promise<void> {
    // In turn with the changes: nobody comes on the list, and writes, between a look at it and a deletion.
    return this.#changes.run(async () => {
      const listed = this.#record.students.map(({ id }) => id)
      let hasMore = true
      while (hasMore) hasMore = await this.#store.trimWork(this.#classId, this.#ownerEpoch, listed)
    })
  }

  /** When every change asked for is through. */
  settled(): Promise<void> {
    return this.#changes.idle()
  }

  async #one(
    reckon: (record: ClassRecord) => Change,
    also: (record: ClassRecord) => Promise<void> | void,
  ): Promise<Kept> {
    const change = reckon(this.#record)
    if (!change.ok || change.record === this.#record) return change
    // Whatever begins or ends a round moves the session in the same write.
    const nowMs = this.wallMs()
    const record = followClass(change.record, nowMs)
    try {
      await this.#store.updateBody(this.#classId, this.#ownerEpoch, record, nowMs)
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      if (!error.isPassing) this.#lost(error.message)
      // A failed write may be on disk all the same. The next one that succeeds replaces it, so what counts is what was
      // said: no.
      return { ok: false, reason: NOT_WRITTEN }
    }
    this.#record = record
    await also(record)
    return { ok: true, record }
  }
}
