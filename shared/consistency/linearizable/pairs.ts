import { finalizeHash, mix } from '../../sim/engine/hash.ts'

/** The value returned for a pair that is not in the table. */
export const UNSET = -2

/** The maximum number of slots (48 MB). At most half of them are filled. */
const SLOTS_MAX = 1 << 22

/**
 * A hash table from pairs of small integers, such as a state and an operation kind, to numbers. It uses open addressing
 * with three words per slot. It clears itself when full, so use it only for values that can be recomputed.
 */
export class Pairs {
  private cells = new Int32Array(3 * 16).fill(UNSET)
  private mask = 15
  private count = 0

  get(a: number, b: number): number {
    return this.cells[this.place(a, b) + 2] as number
  }

  /** `value` must be at least -1. */
  set(a: number, b: number, value: number): void {
    const place = this.place(a, b)
    const { cells } = this
    if (cells[place + 2] === UNSET && ++this.count * 2 > this.mask) {
      if (cells.length < 3 * SLOTS_MAX) this.grow()
      else this.forget()
      this.set(a, b, value)
      return
    }
    cells[place] = a
    cells[place + 1] = b
    cells[place + 2] = value
  }

  /** Returns the offset of the pair's slot, or of the empty slot where it belongs. */
  private place(a: number, b: number): number {
    const { cells, mask } = this
    let slot = finalizeHash(mix(a, b)) & mask
    for (;;) {
      const at = 3 * slot
      if (cells[at + 2] === UNSET || (cells[at] === a && cells[at + 1] === b)) return at
      slot = (slot + 1) & mask
    }
  }

  private forget(): void {
    this.cells.fill(UNSET)
    this.count = 0
  }

  private grow(): void {
    const old = this.cells
    this.mask = this.mask * 4 + 3
    this.cells = new Int32Array(3 * (this.mask + 1)).fill(UNSET)
    this.count = 0
    for (let at = 0; at < old.length; at += 3)
      if (old[at + 2] !== UNSET) this.set(old[at] as number, old[at + 1] as number, old[at + 2] as number)
  }
}
