import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

/** Packs all facts of one cluster, which must be complete and in order. */
export const packFacts = (facts: readonly Fact[]): PackedFact[] => {
  const packer = new FactPacker()
  return facts.map(fact => packer.pack(fact))
}
