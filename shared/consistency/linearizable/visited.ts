import { finalizeHash, mix } from '../../sim/engine/hash.ts'

/** Memory limit in 32-bit words (256 MB). Beyond it, the search returns `unknown`. */
const INT32S_MAX = 1 << 26

/**
 * `new`: the configuration must be explored. `known`: a visited configuration equals or dominates it. `stopped`: memory
 * or steps ran out.
 */
export type VisitResult = 'new' | 'known' | 'stopped'

/**
 * The configurations that a search has visited (Lowe, "Testing for linearizability", 2017). Each consists of a state,
 * the remaining completed operations and the indeterminate operations used. One configuration dominates another if it
 * has the same state and remaining operations and used a subset of the other's indeterminate operations. Comparisons
 * are exact: the hash only locates the slot.
 *
 * Everything is stored in one array of words. A group is [hash, state, count, first member, ...candidates]. Each member
 * of a group is [next member, ...bit set of used operations].
 */
export class Visited {
  private readonly bitsetLength: number
  private cells = new Int32Array(1 << 8)
  /** The next free offset. Offset 0 is reserved as the null pointer. */
  private end = 1
  private slots = new Int32Array(1 << 5)
  private groups = 0

  constructor(indeterminateCount: number) {
    this.bitsetLength = (indeterminateCount + 31) >>> 5
  }

  /**
   * Looks up a configuration and records it if it is new. `candidates` from `start` to `end` holds the candidates in
   * order, which determine the whole set of remaining operations. `hash` is a hash of that set. `consumeStep` is called
   * after every few members compared, and stops the lookup by returning false.
   */
  visit(
    state: number,
    hash: number,
    candidates: Int32Array,
    start: number,
    end: number,
    used: Int32Array,
    consumeStep: () => boolean,
  ): VisitResult {
    const mixed = finalizeHash(mix(hash, state)) | 0
    const mask = this.slots.length - 1
    let slot = mixed & mask
    for (;;) {
      const group = this.slots[slot] as number
      if (group === 0) break
      if (this.isGroup(group, mixed, state, candidates, start, end))
        return this.bitsetLength === 0 ? 'known' : this.visitMember(group, used, consumeStep)
      slot = (slot + 1) & mask
    }
    const count = end - start
    if (!this.reserve(5 + count + this.bitsetLength)) return 'stopped'
    const group = this.end
    this.cells[group] = mixed
    this.cells[group + 1] = state
    this.cells[group + 2] = count
    this.cells[group + 3] = 0
    for (let i = 0; i < count; i++) this.cells[group + 4 + i] = candidates[start + i] as number
    this.end = group + 4 + count
    if (this.bitsetLength > 0) this.addMember(group, used)
    this.slots[slot] = group
    if (++this.groups * 2 > this.slots.length) this.growSlots()
    return 'new'
  }

  private isGroup(
    group: number,
    mixed: number,
    state: number,
    candidates: Int32Array,
    start: number,
    end: number,
  ): boolean {
    const { cells } = this
    if (cells[group] !== mixed || cells[group + 1] !== state || cells[group + 2] !== end - start) return false
    for (let i = start, offset = group + 4; i < end; i++, offset++) if (cells[offset] !== candidates[i]) return false
    return true
  }

  private visitMember(group: number, used: Int32Array, consumeStep: () => boolean): VisitResult {
    let link = group + 3
    let comparisons = 0
    for (let member = this.cells[link] as number; member !== 0; member = this.cells[link] as number) {
      if ((++comparisons & 7) === 0 && !consumeStep()) return 'stopped'
      let fewer = true
      let more = true
      for (let i = 0; i < this.bitsetLength && (fewer || more); i++) {
        const theirs = this.cells[member + 1 + i] as number
        const ours = used[i] as number
        if ((theirs & ~ours) !== 0) fewer = false
        if ((ours & ~theirs) !== 0) more = false
      }
      if (fewer) return 'known'
      // The new configuration dominates this member, so unlink the member.
      if (more) this.cells[link] = this.cells[member] as number
      else link = member
    }
    if (!this.reserve(1 + this.bitsetLength)) return 'stopped'
    this.addMember(group, used)
    return 'new'
  }

  private addMember(group: number, used: Int32Array): void {
    this.cells[this.end] = this.cells[group + 3] as number
    for (let i = 0; i < this.bitsetLength; i++) this.cells[this.end + 1 + i] = used[i] as number
    this.cells[group + 3] = this.end
    this.end += 1 + this.bitsetLength
  }

  private reserve(more: number): boolean {
    if (this.end + more <= this.cells.length) return true
    if (this.end + more > INT32S_MAX) return false
    const grown = new Int32Array(Math.min(INT32S_MAX, Math.max(2 * this.cells.length, this.end + more)))
    grown.set(this.cells)
    this.cells = grown
    return true
  }

  private growSlots(): void {
    const old = this.slots
    this.slots = new Int32Array(2 * old.length)
    const mask = this.slots.length - 1
    for (const group of old) {
      if (group === 0) continue
      let slot = (this.cells[group] as number) & mask
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask
      this.slots[slot] = group
    }
  }
}
