import { finalizeHash, mix } from '../../sim/engine/hash.ts'

/** The value returned for a pair that is not in the table. */
export const UNSET = -2

/** The maximum number of slots (48 MB). At most half of them are filled. */
const SLOTS_MAX = 1 << 22

/**
 * A hash table from pairs of small integers, such as a state and an operation kind, to numbers. It uses open addressing
 * with three words per slot. It clears itself when full, so use it only for values that can be recomputed.
 */
export class PairTable {
  private cells = new Int32Array(3 * 16).fill(UNSET)
  private mask = 15
  private count = 0

  get(a: number, b: number): number {
    return this.cells[this.findSlot(a, b) + 2] as number
  }

  /** `value` must be at least -1. */
  set(a: number, b: number, value: number): void {
    const offset = this.findSlot(a, b)
    const { cells } = this
    if (cells[offset + 2] === UNSET && ++this.count * 2 > this.mask) {
      if (cells.length < 3 * SLOTS_MAX) this.grow()
      else this.clear()
      this.set(a, b, value)
      return
    }
    cells[offset] = a
    cells[offset + 1] = b
    cells[offset + 2] = value
  }

  /** Returns the offset of the pair's slot, or of the empty slot where it belongs. */
  private findSlot(a: number, b: number): number {
    const { cells, mask } = this
    let slot = finalizeHash(mix(a, b)) & mask
    for (;;) {
      const offset = 3 * slot
      if (cells[offset + 2] === UNSET || (cells[offset] === a && cells[offset + 1] === b)) return offset
      slot = (slot + 1) & mask
    }
  }

  private clear(): void {
    this.cells.fill(UNSET)
    this.count = 0
  }

  private grow(): void {
    const old = this.cells
    this.mask = this.mask * 4 + 3
    this.cells = new Int32Array(3 * (this.mask + 1)).fill(UNSET)
    this.count = 0
    for (let offset = 0; offset < old.length; offset += 3)
      if (old[offset + 2] !== UNSET)
        this.set(old[offset] as number, old[offset + 1] as number, old[offset + 2] as number)
  }
}
