/**
 * Students' work in a store: a row for each student and item, since a class's body is written whole at every change.
 * What its texts say is opaque here.
 */

/** What lists show of a piece. `version`: 1, 2, 3, ... with every write. `bytes`: as its writer counts them. */
export interface WorkHead {
  readonly student: string
  readonly item: string
  readonly version: number
  readonly bytes: number
  /** The number of its latest hand-in; 0: there was none. */
  readonly handedIn: number
  readonly head: string
}

export interface WorkRow extends WorkHead {
  readonly draft: string | null
  readonly content: string | null
}

/** Of a whole class: its bytes, and how many pieces were handed in. */
export interface WorkSize {
  readonly bytes: number
  readonly handedIn: number
}

/** The store's calls for students' work. */
export interface WorkStore {
  /**
   * Stores a piece, on a closed class too, and notes that the class was used at `usedAtMs`. `ownerEpoch` null: the
   * caller takes the class for closed, which nobody owns; one that is open refuses that with 'stale-owner'. Rejects
   * with 'work-changed' unless `version` is one more than what is stored, and with 'unknown-class' for a class in the
   * bin or without a body: what is personal does not come back.
   */
  putWork(classId: string, ownerEpoch: number | null, row: WorkRow, usedAtMs: number): Promise<void>
  readWork(classId: string, student: string, item: string): Promise<WorkRow | null>
  /** Of one student, or for null of all; by student, then by item. Empty for an unknown class. */
  listWork(classId: string, student: string | null): Promise<WorkHead[]>
  sizeOfWork(classId: string): Promise<WorkSize>
  /**
   * Deletes the work of one student who is not among `kept`, and says whether there was one: call it until there is
   * none. A store with files of its own leaves no trace of it in them.
   */
  trimWork(classId: string, ownerEpoch: number, kept: readonly string[]): Promise<boolean>
}
