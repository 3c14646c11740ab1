import { missions } from '#platform'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { syncSession } from '#shared/lesson/sessions/transitions.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import type { OwnedClass } from '../round/recordings.ts'
import { StoreError } from '../store/types.ts'
import type { ClassRow, ClassStore } from '../store/types.ts'

export type ChangeResult = { ok: true; record: ClassRecord } | { ok: false; reason: ServerError }

/** Returns the class record in a stored row, or null if the class's personal data has been erased. */
export function recordOf({ body }: ClassRow): ClassRecord | null {
  // The cast is safe because only this program writes a body with `students`.
  return typeof body === 'object' && body !== null && 'students' in body ? (body as ClassRecord) : null
}

/**
 * Replaces the stored record `before` with `record`. Refuses if that withdraws homework that has a submission, which
 * the store checks in the same transaction. Rejects with `StoreError`.
 */
export async function writeRecord(
  { store, id, ownerEpoch }: OwnedClass,
  before: ClassRecord,
  record: ClassRecord,
  nowMs: number,
): Promise<ChangeResult> {
  const remainingIds = new Set(record.exercises?.map(exercise => exercise.id))
  const withdrawnItems = (before.exercises ?? [])
    .filter(exercise => !remainingIds.has(exercise.id))
    .flatMap(exercise => [roundItemOf(exercise), ...exercise.sheets.map(sheet => sheetItemOf(exercise, sheet))])
  try {
    await store.updateBody(id, ownerEpoch, record, nowMs, withdrawnItems.map(itemKey))
    return { ok: true, record }
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'has-submissions') throw error
    return { ok: false, reason: { code: 'homework-has-submissions' } }
  }
}

/**
 * Holds the persisted record of a class and serialises changes to it. Each change is computed from the previous record
 * and persisted before it becomes visible, so pages never see state that a restart would lose.
 */
export class RecordStore {
  readonly #store: ClassStore
  readonly #classId: string
  readonly #ownerEpoch: number
  readonly #onOwnershipLost: (why: string) => void
  readonly wallMs: () => number
  readonly #reconcile: (record: ClassRecord) => ClassRecord
  #record: ClassRecord
  readonly #changes = new SerialQueue()

  /** `reconcile` is applied to every changed record, so that what follows from a change is part of the same write. */
  constructor(
    store: ClassStore,
    classId: string,
    ownerEpoch: number,
    record: ClassRecord,
    onOwnershipLost: (why: string) => void,
    wallMs: () => number = Date.now,
    reconcile = (changed: ClassRecord): ClassRecord => changed,
  ) {
    this.#store = store
    this.#classId = classId
    this.#ownerEpoch = ownerEpoch
    this.#record = record
    this.#onOwnershipLost = onOwnershipLost
    this.wallMs = wallMs
    this.#reconcile = reconcile
  }

  get record(): ClassRecord {
    return this.#record
  }

  /**
   * Queues a change. If the record changes, `afterPersist` runs before the next change. An error in `afterPersist`
   * rejects the returned promise.
   */
  change(
    update: (record: ClassRecord) => ClassChange,
    afterPersist: (record: ClassRecord) => Promise<void> | void = () => {},
  ): Promise<ChangeResult> {
    return this.#changes.run(() => this.#applyOne(update, afterPersist))
  }

  /** Rewrites the unchanged record to update the class's last-used time. */
  async touch(): Promise<void> {
    await this.change(record => ({ ok: true, record: { ...record } }))
  }

  /** Deletes the work of all students who are no longer on the roster, including any that a failed call left behind. */
  deleteOrphanedWork(): Promise<void> {
    // Queued with the changes, so that no student can join and save work between reading the roster and deleting.
    return this.#changes.run(async () => {
      const rosterIds = this.#record.students.map(({ id }) => id)
      let hasMore = true
      while (hasMore) hasMore = await this.#store.trimWork(this.#classId, this.#ownerEpoch, rosterIds)
    })
  }

  /**
   * Calls `start` with the record, after the queued changes and before later ones, but does not make those wait for its
   * result. The store runs calls in order, so a call that `start` makes takes effect while this record is the stored
   * one.
   */
  async withRecord<T>(start: (record: ClassRecord) => Promise<T>): Promise<T> {
    const { pending } = await this.#changes.run(async () => ({ pending: start(this.#record) }))
    return pending
  }

  /** Resolves when all queued changes have completed. */
  settled(): Promise<void> {
    return this.#changes.idle()
  }

  async #applyOne(
    update: (record: ClassRecord) => ClassChange,
    afterPersist: (record: ClassRecord) => Promise<void> | void,
  ): Promise<ChangeResult> {
    const change = update(this.#record)
    if (!change.ok || change.record === this.#record) return change
    // A change that starts or ends a round advances the session plan in the same write.
    const nowMs = this.wallMs()
    const record = syncSession(missions, this.#reconcile(change.record), nowMs)
    try {
      const owned = { store: this.#store, id: this.#classId, ownerEpoch: this.#ownerEpoch }
      const written = await writeRecord(owned, this.#record, record, nowMs)
      if (!written.ok) return written
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      if (error.isRefusal) return { ok: false, reason: { code: 'storage-refused' } }
      if (!error.isTransient) this.#onOwnershipLost(error.message)
      // A failed write may have reached the disk anyway. The next successful write overwrites it, which makes the
      // stored record consistent with this refusal.
      return { ok: false, reason: { code: 'write-failed' } }
    }
    this.#record = record
    await afterPersist(record)
    return { ok: true, record }
  }
}
