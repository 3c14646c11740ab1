import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { VectorClocks } from './vector-clocks.ts'

/**
 * Who could know what: the knowledge horizon of a node is the past of the last fact that it lived through (Lamport,
 * 1978; Chandy and Misra, "How processes learn", 1986). Only `before` carries knowledge: along a node's own life, with
 * a message, and with a customer that goes from one node to the next. What no node lives through, such as a cut, is in
 * nobody's past; what a customer lived through is, once it asks again.
 */
export class Knowledge {
  readonly #facts: readonly Fact[]
  readonly #clocks: VectorClocks
  readonly #seats: ReadonlyMap<NodeId, number>
  /** By seat: the facts that it lived through, in order. */
  readonly #lives: readonly FactNo[][]
  /** What follows directly from a fact that no node lives through. */
  readonly #next = new Map<FactNo, FactNo[]>()

  /** `facts`: a whole history from fact 0, in order. */
  constructor(facts: readonly Fact[], nodes: readonly NodeId[]) {
    this.#facts = facts
    this.#clocks = new VectorClocks(facts, nodes)
    this.#seats = new Map(nodes.map((node, seat) => [node, seat]))
    this.#lives = nodes.map(() => [])
    for (const { n, node, before } of facts) {
      if (node !== null) this.#lives[this.#seats.get(node) ?? -1]?.push(n)
      for (const cause of before) {
        if (facts[cause]?.node !== null) continue
        const next = this.#next.get(cause)
        if (next === undefined) this.#next.set(cause, [n])
        else next.push(n)
      }
    }
  }

  /** Whether `early` is `late` itself or in its past. */
  isInPast(early: FactNo, late: FactNo): boolean {
    if (early >= late) return early === late
    const node = this.#facts[early]?.node ?? null
    const seat = node === null ? undefined : this.#seats.get(node)
    if (seat !== undefined) return (this.#clocks.of(late)[seat] ?? 0) >= (this.#clocks.of(early)[seat] ?? Infinity)
    return this.#next.get(early)?.some(one => this.isInPast(one, late)) ?? false
  }

  /** The last fact that a node lived through, of those up to `until`; null before its first. */
  lastOf(node: NodeId, until: FactNo): FactNo | null {
    const life = this.#lives[this.#seats.get(node) ?? -1] ?? []
    return life[countUpTo(life, n => n <= until) - 1] ?? null
  }

  /** Whether a node could know a fact when all up to `until` had happened. */
  couldKnow(node: NodeId, fact: FactNo, until: FactNo): boolean {
    const last = this.lastOf(node, until)
    return last !== null && this.isInPast(fact, last)
  }

  /** The first fact at which a node could know of another; null when it never could. */
  firstKnew(node: NodeId, fact: FactNo): FactNo | null {
    const life = this.#lives[this.#seats.get(node) ?? -1] ?? []
    return life[countUpTo(life, n => !this.isInPast(fact, n))] ?? null
  }

  /**
   * The first fact at which a node could know of all of these, and the one of them whose news came last. Null when it
   * never could know of them all.
   */
  firstKnewAll(node: NodeId, facts: readonly FactNo[]): { at: FactNo; last: FactNo } | null {
    let found: { at: FactNo; last: FactNo } | null = null
    for (const fact of facts) {
      const at = this.firstKnew(node, fact)
      if (at === null) return null
      if (found === null || at > found.at) found = { at, last: fact }
    }
    return found
  }

  /**
   * How news of a fact came to a node: facts from it to the first at which the node could know, each in the past of the
   * next. Null when it never came.
   */
  wayTo(node: NodeId, fact: FactNo): FactNo[] | null {
    const first = this.firstKnew(node, fact)
    if (first === null) return null
    const way = [first]
    for (let at = first; at !== fact;) {
      // Of the causes that know of it, the earliest: it waited nowhere longer than it had to.
      const causes = (this.#facts[at]?.before ?? []).filter(cause => this.isInPast(fact, cause))
      at = Math.min(...causes)
      way.push(at)
    }
    return way.toReversed()
  }

  /**
   * The horizon of a node, when all up to `until` had happened: by node, the last fact of it in its past; null for
   * none.
   */
  horizon(node: NodeId, until: FactNo): { node: NodeId; fact: FactNo | null; atMs: SimMs | null }[] {
    const last = this.lastOf(node, until)
    const clock = last === null ? null : this.#clocks.of(last)
    return [...this.#seats].map(([other, seat]) => {
      const known = clock?.[seat] ?? 0
      const fact = known === 0 ? null : (this.#lives[seat]?.[known - 1] ?? null)
      return { node: other, fact, atMs: fact === null ? null : (this.#facts[fact]?.atMs ?? null) }
    })
  }
}

/** How many of an ascending list satisfy what holds of its beginning only. Binary search. */
function countUpTo(list: readonly FactNo[], holds: (n: FactNo) => boolean): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(list[middle] as FactNo)) low = middle + 1
    else high = middle
  }
  return low
}
