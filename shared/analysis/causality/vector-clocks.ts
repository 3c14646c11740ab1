import type { Fact } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'

/**
 * Vector clocks of facts (Fidge, 1988; Mattern, 1989). Each component counts one node's facts that are reachable
 * through `Fact.before`, including the fact itself. A fact that happens at no node merges its predecessors' clocks and
 * increments nothing. Space is one integer per node and fact.
 */
export class VectorClocks {
  private readonly width: number
  private counts: Int32Array
  private readonly seats: ReadonlyMap<NodeId, number>

  /** `facts` must be a complete history, in order from fact 0. `add` continues it. */
  constructor(facts: readonly Fact[], nodes: readonly NodeId[]) {
    this.width = nodes.length
    this.seats = new Map(nodes.map((node, seat) => [node, seat]))
    this.counts = new Int32Array(facts.length * nodes.length)
    for (const fact of facts) this.add(fact)
  }

  /** Computes the clock of the next fact. */
  add({ n, node, before }: Fact): void {
    if ((n + 1) * this.width > this.counts.length) {
      const grown = new Int32Array(2 * (n + 1) * this.width)
      grown.set(this.counts)
      this.counts = grown
    }
    const { width, counts } = this
    const offset = n * width
    for (const earlier of before) {
      for (let seat = 0; seat < width; seat++) {
        const known = counts[earlier * width + seat] as number
        if (known > (counts[offset + seat] as number)) counts[offset + seat] = known
      }
    }
    const ownSeat = node === null ? undefined : this.seats.get(node)
    if (ownSeat !== undefined) counts[offset + ownSeat] = (counts[offset + ownSeat] as number) + 1
  }

  /** Returns the vector clock of fact `n`, indexed by seat. */
  clockOf(n: number): Int32Array {
    return this.counts.subarray(n * this.width, (n + 1) * this.width)
  }
}
