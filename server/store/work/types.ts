// Storage of students' work. Each (student, item) pair has its own row, because the class body is rewritten in full on
// every change. The text columns are opaque to the store.

/**
 * The summary of a work item, as listed. `version` counts writes from 1. `bytes` is the size that the writer reports.
 */
export interface WorkHead {
  readonly student: string
  readonly item: string
  readonly version: number
  readonly bytes: number
  /** The number of the latest submission, or 0 if there is none. */
  readonly handedIn: number
  readonly head: string
}

export interface WorkRow extends WorkHead {
  readonly draft: string | null
  readonly content: string | null
}

/** Totals for a class: the size of its work, and the number of submitted items. */
export interface WorkSize {
  readonly bytes: number
  readonly handedIn: number
}

/** The store's calls for students' work. */
export interface WorkStore {
  /**
   * Stores a work item, also in a closed class, and marks the class as used at `usedAtMs`. Pass a null `ownerEpoch` for
   * a closed class, which has no owner; if the class is in fact open, the call rejects with 'stale-owner'. Rejects with
   * 'work-changed' unless `version` is the stored version plus one. Rejects with 'unknown-class' if the class is in the
   * bin or its body was erased, so that personal data cannot reappear.
   */
  putWork(classId: string, ownerEpoch: number | null, row: WorkRow, usedAtMs: number): Promise<void>
  readWork(classId: string, student: string, item: string): Promise<WorkRow | null>
  /** Lists the work of one student, or of all if `student` is null, by student and item. Empty for an unknown class. */
  listWork(classId: string, student: string | null): Promise<WorkHead[]>
  sizeOfWork(classId: string): Promise<WorkSize>
  /**
   * Deletes the work of one student who is not in `retainedIds`, and returns whether there was one. Call it until it
   * returns false. SQLite leaves no trace of the data in its files.
   */
  trimWork(classId: string, ownerEpoch: number, retainedIds: readonly string[]): Promise<boolean>
}
