import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { getOrInsert, partitionPoint } from '../../util/collections.ts'
import { VectorClocks } from './vector-clocks.ts'

/**
 * Answers what each node could know. A node's knowledge horizon is the causal past of its latest fact (Lamport, 1978;
 * Chandy and Misra, "How processes learn", 1986). Knowledge travels only along `before` edges: within a node, with a
 * message, or with a client that moves to another node. A fact that happens at no node, such as a partition, is in no
 * node's past. A client's facts enter a node's past when the client sends it a request.
 */
export class CausalHistory {
  readonly #facts: readonly Fact[]
  readonly #clocks: VectorClocks
  readonly #seats: ReadonlyMap<NodeId, number>
  /** The facts of each seat, in order. */
  readonly #factsBySeat: readonly FactNo[][]
  /** The direct successors of each fact that happens at no node. */
  readonly #successors = new Map<FactNo, FactNo[]>()

  /** `facts` must be a complete history, in order from fact 0. */
  constructor(facts: readonly Fact[], nodes: readonly NodeId[]) {
    this.#facts = facts
    this.#clocks = new VectorClocks(facts, nodes)
    this.#seats = new Map(nodes.map((node, seat) => [node, seat]))
    this.#factsBySeat = nodes.map(() => [])
    for (const { n, node, before } of facts) {
      if (node !== null) this.#factsBySeat[this.#seats.get(node) ?? -1]?.push(n)
      for (const cause of before) {
        if (facts[cause]?.node !== null) continue
        getOrInsert(this.#successors, cause, () => []).push(n)
      }
    }
  }

  /** Returns true if `early` equals `late` or happened before it. */
  isInPast(early: FactNo, late: FactNo): boolean {
    if (early >= late) return early === late
    const node = this.#facts[early]?.node ?? null
    const seat = node === null ? undefined : this.#seats.get(node)
    if (seat !== undefined)
      return (this.#clocks.clockOf(late)[seat] ?? 0) >= (this.#clocks.clockOf(early)[seat] ?? Infinity)
    return this.#successors.get(early)?.some(successor => this.isInPast(successor, late)) ?? false
  }

  /** Returns the node's last fact numbered at most `until`, or null if there is none. */
  lastFactOf(node: NodeId, until: FactNo): FactNo | null {
    const nodeFacts = this.#factsBySeat[this.#seats.get(node) ?? -1] ?? []
    return nodeFacts[partitionPoint(nodeFacts, n => n <= until) - 1] ?? null
  }

  /**
   * Returns the node's knowledge horizon as of fact `until`: for each node, its latest fact in this node's causal past,
   * or null.
   */
  horizon(node: NodeId, until: FactNo): { node: NodeId; fact: FactNo | null; atMs: SimMs | null }[] {
    const last = this.lastFactOf(node, until)
    const clock = last === null ? null : this.#clocks.clockOf(last)
    return [...this.#seats].map(([other, seat]) => {
      const known = clock?.[seat] ?? 0
      const fact = known === 0 ? null : (this.#factsBySeat[seat]?.[known - 1] ?? null)
      return { node: other, fact, atMs: fact === null ? null : (this.#facts[fact]?.atMs ?? null) }
    })
  }
}
