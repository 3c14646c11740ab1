import { applyDiskChange, diffDisk } from '../sim/engine/disk.ts'
import type { Disk, DiskChange } from '../sim/engine/disk.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { NodeId } from '../sim/model/types.ts'

/**
 * A fact as it is transmitted and stored: a `stored` fact carries only the change to the node's disk. Otherwise every
 * write would repeat a growing log, and a long round would take gigabytes. An unpacked fact is also valid.
 */
export type PackedFact = Fact | (Omit<FactOf<'stored'>, 'disk'> & { change: DiskChange })

/**
 * Packs or unpacks the facts of one cluster. It is stateful, so it must receive all facts in order, starting with the
 * first. Packing is deterministic: every instance produces the same output.
 */
export class FactPacker {
  /** Each node's disk as of its latest `stored` fact. */
  readonly #disks = new Map<NodeId, Disk>()

  pack(fact: Fact): PackedFact {
    if (fact.kind !== 'stored') return fact
    const { disk, ...rest } = fact
    const after = disk as Disk
    const before = this.#disks.get(fact.node) ?? {}
    this.#disks.set(fact.node, after)
    return { ...rest, change: diffDisk(before, after) }
  }

  /** Restores the whole disk. Unchanged parts are shared with earlier facts. */
  unpack(packed: PackedFact): Fact {
    if (packed.kind !== 'stored') return packed
    if ('disk' in packed) {
      this.#disks.set(packed.node, packed.disk as Disk)
      return packed
    }
    const { change, ...rest } = packed
    const disk = applyDiskChange(this.#disks.get(packed.node) ?? {}, change)
    this.#disks.set(packed.node, disk)
    return { ...rest, disk }
  }
}

/** Unpacks all facts of one cluster, which must be complete and in order. */
export const unpackFacts = (facts: readonly PackedFact[]): Fact[] => {
  const packer = new FactPacker()
  return facts.map(fact => packer.unpack(fact))
}
