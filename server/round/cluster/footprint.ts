import type { Disk } from '#shared/sim/engine/disk.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

/** A fact with what the folds keep of it: 300 to 320 bytes were measured in V8, with seven bots at L3. */
const FACT_BYTES = 350
const POINTER_BYTES = 8

/**
 * About how much heap the facts of a cluster take. Counted and not measured: the heap also holds garbage, and does not
 * say what is whose.
 */
export class Footprint {
  bytes = 0
  /** By node, what it stored last. */
  readonly #disks = new Map<string, Disk>()

  take(fact: Fact): void {
    this.bytes += FACT_BYTES
    if (fact.kind !== 'stored') return
    const disk = fact.disk as Disk
    const before = this.#disks.get(fact.node)
    // A list that changed is a new list of the same entries: for a log that grows, that soon outweighs all else.
    for (const [part, value] of Object.entries(disk))
      if (Array.isArray(value) && value !== before?.[part]) this.bytes += value.length * POINTER_BYTES
    this.#disks.set(fact.node, disk)
  }
}
