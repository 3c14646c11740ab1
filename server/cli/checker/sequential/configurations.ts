import { finalizeHash, mix } from '#shared/sim/engine/hash.ts'

/** Memory limit for the stored configurations, in 32-bit words (256 MB). Above it the verdict is `unknown`. */
const INT32S_MAX = 1 << 26

/**
 * The set of configurations that a search has visited: an open-addressing hash set of fixed-width rows. Rows are
 * compared in full, so a hash collision cannot cause a wrong verdict.
 */
export class ConfigurationSet {
  private readonly width: number
  private rows: Int32Array
  private count = 0
  private slots = new Int32Array(1 << 8)

  constructor(width: number) {
    this.width = width
    this.rows = new Int32Array(width * 64)
  }

  /**
   * Adds a copy of `row`. Returns `known` if an equal row is present, `full` at the memory limit, and otherwise `new`.
   */
  visit(row: Int32Array): 'new' | 'known' | 'full' {
    const { width } = this
    let slot = this.slotOf(row, 0)
    for (let entry = this.slots[slot]!; entry !== 0; entry = this.slots[slot]!) {
      if (this.matchesRow((entry - 1) * width, row)) return 'known'
      slot = (slot + 1) & (this.slots.length - 1)
    }
    const start = this.count * width
    if (start + width > this.rows.length) {
      if (start + width > INT32S_MAX) return 'full'
      const grown = new Int32Array(Math.min(INT32S_MAX, Math.max(2 * this.rows.length, start + width)))
      grown.set(this.rows)
      this.rows = grown
    }
    this.rows.set(row, start)
    this.slots[slot] = ++this.count
    if (this.count * 2 > this.slots.length) this.grow()
    return 'new'
  }

  private matchesRow(start: number, row: Int32Array): boolean {
    for (let index = 0; index < this.width; index++) if (this.rows[start + index] !== row[index]) return false
    return true
  }

  private slotOf(cells: Int32Array, start: number): number {
    let hash = 0
    for (let index = start; index < start + this.width; index++) hash = mix(hash, cells[index]!)
    return finalizeHash(hash) & (this.slots.length - 1)
  }

  private grow(): void {
    this.slots = new Int32Array(2 * this.slots.length)
    for (let row = 0; row < this.count; row++) {
      let slot = this.slotOf(this.rows, row * this.width)
      while (this.slots[slot] !== 0) slot = (slot + 1) & (this.slots.length - 1)
      this.slots[slot] = row + 1
    }
  }
}
