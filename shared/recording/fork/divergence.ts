import type { Fact } from '../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'

/**
 * Detects when a node's history in a fork diverges from the original. After that, the recording no longer shows what
 * its student would have done.
 */
export class DivergenceDetector {
  readonly #original: readonly Fact[]
  #index = 0
  #diverged = false

  /** `facts` is the original history. Only the facts of `node` from fact number `from` on are compared. */
  constructor(facts: readonly Fact[], node: NodeId, from: number) {
    this.#original = facts.filter(fact => fact.node === node && fact.n >= from)
  }

  /** Compares the node's next fact in the fork with the original. */
  observe(fact: Fact): void {
    const expected = this.#original[this.#index++]
    if (!this.#diverged && (expected === undefined || factComparisonKey(expected) !== factComparisonKey(fact)))
      this.#diverged = true
  }

  /** Returns whether the node has diverged: a fact differed from the original, or an expected fact is overdue. */
  hasDiverged(nowMs: SimMs): boolean {
    const expected = this.#original[this.#index]
    if (!this.#diverged && expected !== undefined && expected.atMs < nowMs) this.#diverged = true
    return this.#diverged
  }
}

/** Serializes a fact for comparison, without the fact numbers, which depend on events at other nodes. */
export function factComparisonKey(fact: Fact): string {
  const { n: _n, before: _before, because: _because, ...rest } = fact
  return JSON.stringify(rest)
}
