import type { Disk } from '#shared/sim/engine/disk.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

/**
 * Heap size of a fact and the state derived from it. Measured in V8: 300 to 320 bytes with seven bots at help level L3.
 * Tracing root causes adds a reference and a vector clock, about 50 bytes.
 */
const FACT_BYTES = 400
const POINTER_BYTES = 8

/**
 * Estimates the heap that a cluster's facts use. It counts instead of measuring, because the heap size includes garbage
 * and cannot be attributed to clusters.
 */
export class HeapFootprint {
  bytes = 0
  /** The latest disk state of each node. */
  readonly #disks = new Map<string, Disk>()

  take(fact: Fact): void {
    this.bytes += FACT_BYTES
    if (fact.kind !== 'stored') return
    const disk = fact.disk as Disk
    const before = this.#disks.get(fact.node)
    // A changed array is a shallow copy. For a growing log, these copies soon dominate the memory use.
    for (const [part, value] of Object.entries(disk))
      if (Array.isArray(value) && value !== before?.[part]) this.bytes += value.length * POINTER_BYTES
    this.#disks.set(fact.node, disk)
  }
}
