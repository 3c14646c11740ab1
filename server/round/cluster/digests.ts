import { FACTS_PER_DIGEST } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** The logged digests of a cluster's facts. They verify that a restore reproduces the history that users saw. */
export class LoggedDigests {
  readonly #logged = new Map<FactNo, string>()
  /** The number of the first fact after the last logged digest. */
  #from: FactNo = 0

  constructor(entries: readonly RecordingEntry[]) {
    for (const entry of entries) {
      if (entry.t !== 'digest') continue
      this.#logged.set(entry.fact, entry.digest)
      this.#from = Math.max(this.#from, entry.fact + 1)
    }
  }

  /** Throws if the log has a different digest for this fact. `digest` computes the hash of all facts up to it. */
  check(fact: FactNo, digest: () => string): void {
    const logged = this.#logged.get(fact)
    assert(
      logged === undefined || logged === digest(),
      `fact ${fact} or one before it is not what the log says: this program reckons another history`,
    )
  }

  /** Returns whether a digest must be logged at this fact. */
  isDue(fact: FactNo): boolean {
    return (fact + 1) % FACTS_PER_DIGEST === 0 && fact >= this.#from
  }
}
