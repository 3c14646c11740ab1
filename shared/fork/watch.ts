import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'

/**
 * Detects when a node's history in a fork diverges from the original. After that, the recording no longer shows what
 * its student would have done.
 */
export class Watch {
  readonly #life: readonly Fact[]
  #at = 0
  #parted = false

  /** `facts` is the original history. Only the facts of `node` from fact number `from` on are compared. */
  constructor(facts: readonly Fact[], node: NodeId, from: number) {
    this.#life = facts.filter(fact => fact.node === node && fact.n >= from)
  }

  /** Compares the node's next fact in the fork with the original. */
  see(fact: Fact): void {
    const expected = this.#life[this.#at++]
    if (!this.#parted && (expected === undefined || lived(expected) !== lived(fact))) this.#parted = true
  }

  /** Returns whether the node has diverged: a fact differed from the original, or an expected fact is overdue. */
  hasParted(nowMs: SimMs): boolean {
    const expected = this.#life[this.#at]
    if (!this.#parted && expected !== undefined && expected.atMs < nowMs) this.#parted = true
    return this.#parted
  }
}

/** Serializes a fact for comparison, without the fact numbers, which depend on events at other nodes. */
export function lived(fact: Fact): string {
  const { n: _n, before: _before, because: _because, ...own } = fact
  return JSON.stringify(own)
}
