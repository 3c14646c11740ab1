/**
 * A circular doubly linked list of operation indices. A removed entry keeps its links, so removals can be undone in
 * reverse order (Knuth, "Dancing links", 2000). Removing or restoring an entry takes constant time.
 */
export class UndoableLinkedList {
  /** The sentinel between the last entry and the first. */
  readonly end: number
  /** 1 for each removed entry. */
  readonly isRemoved: Uint8Array
  /** The number of removed entries. */
  removedCount = 0
  /** The XOR of the Zobrist keys of the removed entries. */
  hash = 0
  private readonly next: Int32Array
  private readonly previous: Int32Array
  /** The removed entries in order of removal. Only the first `removedCount` are valid. */
  readonly trail: Int32Array
  private readonly word: Int32Array

  /** `zobristKeys` holds one pseudo-random 32-bit key per operation, from which `hash` is computed. */
  constructor(zobristKeys: Int32Array) {
    const count = zobristKeys.length
    this.word = zobristKeys
    this.end = count
    this.isRemoved = new Uint8Array(count)
    this.trail = new Int32Array(count)
    this.next = new Int32Array(count + 1)
    this.previous = new Int32Array(count + 1)
    for (let i = 0; i < count; i++) {
      this.next[i] = i + 1
      this.previous[i + 1] = i
    }
    this.previous[0] = count
  }

  /** Returns the first remaining entry, or `end`. */
  first(): number {
    return this.next[this.end] as number
  }

  /** Returns the next remaining entry, or `end`. Also works for the most recently removed entry. */
  after(operation: number): number {
    return this.next[operation] as number
  }

  remove(operation: number): void {
    const before = this.previous[operation] as number
    const after = this.next[operation] as number
    this.next[before] = after
    this.previous[after] = before
    this.trail[this.removedCount++] = operation
    this.isRemoved[operation] = 1
    this.hash ^= this.word[operation] as number
  }

  /** Restores the most recently removed entries until only `removedCount` remain removed. */
  restoreTo(removedCount: number): void {
    while (this.removedCount > removedCount) {
      const operation = this.trail[--this.removedCount] as number
      this.next[this.previous[operation] as number] = operation
      this.previous[this.next[operation] as number] = operation
      this.isRemoved[operation] = 0
      this.hash ^= this.word[operation] as number
    }
  }
}
