import { changedDisk, diskChange } from '../sim/engine/disk.ts'
import type { Disk, DiskChange } from '../sim/engine/disk.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { NodeId } from '../sim/model/types.ts'

/**
 * Facts as they travel and are kept: of a node's disk only what the write changed. A log that grows would else be told
 * anew with every write, and a long round come to gigabytes. A whole fact is one too.
 */
export type PackedFact = Fact | (Omit<FactOf<'stored'>, 'disk'> & { change: DiskChange })

/**
 * Packs the facts of one cluster, or unpacks them: all, in their order, from the first on. A packed fact is the same
 * whoever packs it.
 */
export class FactPacker {
  /** The disk of each node as its last such fact had it. */
  readonly #disks = new Map<NodeId, Disk>()

  pack(fact: Fact): PackedFact {
    if (fact.kind !== 'stored') return fact
    const { disk, ...rest } = fact
    const now = disk as Disk
    const before = this.#disks.get(fact.node) ?? {}
    this.#disks.set(fact.node, now)
    return { ...rest, change: diskChange(before, now) }
  }

  /** What did not change is shared with the facts before. */
  unpack(packed: PackedFact): Fact {
    if (packed.kind !== 'stored') return packed
    if ('disk' in packed) {
      this.#disks.set(packed.node, packed.disk as Disk)
      return packed
    }
    const { change, ...rest } = packed
    const disk = changedDisk(this.#disks.get(packed.node) ?? {}, change)
    this.#disks.set(packed.node, disk)
    return { ...rest, disk }
  }
}

/** All facts of a cluster at once, packed or whole. */
export const packedAll = (facts: readonly Fact[]): PackedFact[] => {
  const packer = new FactPacker()
  return facts.map(fact => packer.pack(fact))
}
export const unpackedAll = (facts: readonly PackedFact[]): Fact[] => {
  const packer = new FactPacker()
  return facts.map(fact => packer.unpack(fact))
}
