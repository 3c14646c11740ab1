import { expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { FactPacker, unpackFacts } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { byTier } from '../../helpers/sample-sizes.ts'
import { sampleMissions } from '../../helpers/missions.ts'
import { packFacts } from './pack-facts.ts'

function factsOfRound(mission: Mission, minutes: number, chaos: 'none' | 'random'): Fact[] {
  const facts: Fact[] = []
  playHeadlessRound(
    mission,
    { seed: 5, nodes: 5, durationMs: minutes * 60_000, rules: 'good', chaos, level: 'L3' },
    fact => facts.push(fact),
  )
  return facts
}

test.each(sampleMissions('replicated-log'))(
  'facts of $id round-trip through packing, in bulk or singly, and unpacked facts pass unchanged',
  mission => {
    const facts = factsOfRound(mission, 6, 'random')
    const sent = JSON.parse(JSON.stringify(packFacts(facts))) as PackedFact[]
    expect(unpackFacts(sent)).toEqual(facts)
    expect(unpackFacts(facts)).toEqual(facts)
    const packer = new FactPacker()
    const unpacker = new FactPacker()
    expect(facts.map(fact => unpacker.unpack(packer.pack(fact)))).toEqual(facts)
  },
)

test('the packed size of a fact stays constant while a log grows', { tags: 'slow' }, () => {
  const facts = factsOfRound(missions['logical-clocks'] as Mission, byTier({ test: 20, soak: 50 }), 'none')
  const third = Math.floor(facts.length / 3)
  const bytes = (slice: readonly PackedFact[]): number => JSON.stringify(slice).length / slice.length
  const packed = packFacts(facts)
  expect(bytes(packed.slice(-third))).toBeLessThan(bytes(packed.slice(0, third)) * 1.5)
  // Unpacked, the last facts are several times as large as the first.
  expect(bytes(facts.slice(-third))).toBeGreaterThan(bytes(facts.slice(0, third)) * 3)
})
