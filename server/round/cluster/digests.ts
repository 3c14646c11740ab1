import { FACTS_PER_DIGEST } from '#shared/recording/format.ts'
import type { Entry } from '#shared/recording/format.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** The digests of a cluster's facts in the log: what is restored must be what was shown. */
export class Digests {
  /** By fact. */
  readonly #logged = new Map<FactNo, string>()
  /** The first fact after those that have their digests. */
  #from: FactNo = 0

  constructor(entries: readonly Entry[]) {
    for (const entry of entries) {
      if (entry.t !== 'digest') continue
      this.#logged.set(entry.fact, entry.digest)
      this.#from = Math.max(this.#from, entry.fact + 1)
    }
  }

  /** Throws when the log has another digest for this fact. `digest`: that of all facts up to it. */
  check(fact: FactNo, digest: () => string): void {
    const logged = this.#logged.get(fact)
    assert(
      logged === undefined || logged === digest(),
      `fact ${fact} or one before it is not what the log says: this program reckons another history`,
    )
  }

  /** Whether the digest at this fact is to be written down now. */
  isDue(fact: FactNo): boolean {
    return (fact + 1) % FACTS_PER_DIGEST === 0 && fact >= this.#from
  }
}
