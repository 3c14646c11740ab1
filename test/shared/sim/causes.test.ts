import { describe, expect, test } from 'vitest'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { sampleMissions } from '../../helpers/missions.ts'
import { createHarness } from './probe.ts'
import { playFuzzed } from './fuzz.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { causalPast } from './causal-past.ts'

/** Returns each fact's vector clock (Fidge, Mattern): for every node, the number of its facts in the causal past. */
function clocksOf(facts: readonly Fact[]): Map<NodeId, number>[] {
  const clocks: Map<NodeId, number>[] = []
  for (const fact of facts) {
    const clock = new Map<NodeId, number>()
    for (const before of fact.before)
      for (const [node, count] of clocks[before] ?? []) clock.set(node, Math.max(clock.get(node) ?? 0, count))
    if (fact.node !== null) clock.set(fact.node, (clock.get(fact.node) ?? 0) + 1)
    clocks.push(clock)
  }
  return clocks
}

describe('happened-before', () => {
  test('agrees with vector clocks for every sampled pair of facts', () => {
    for (let seed = 1; seed <= sampleSize({ test: 3, soak: 12 }); seed++) {
      for (const mission of sampleMissions('election', 'lease', 'quorum-store')) {
        const { facts } = playFuzzed(mission, seed, {
          nodes: Math.max(4, mission.setup.nodes.min),
          durationMs: 30_000,
          gapMsMax: 1_000,
          actions: 'any',
          faults: true,
          level: 'L2',
        })
        const clocks = clocksOf(facts)
        for (let n = 0; n < facts.length; n += 5) {
          const past = causalPast(facts, ...facts[n]!.before)
          for (const other of facts.slice(0, n)) {
            if (other.node === null) continue
            const known = (clocks[n]?.get(other.node) ?? 0) >= (clocks[other.n]?.get(other.node) ?? Infinity)
            if (known !== past.has(other.n))
              throw new Error(`seed ${seed}: fact ${other.n} and fact ${n} disagree: the clock says ${known}`)
          }
        }
      }
    }
  })

  test('never has a fault, a violation or a loss as a predecessor', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= sampleSize({ test: 5, soak: 20 }); seed++) {
      for (const mission of sampleMissions('election', 'lease', 'quorum-store')) {
        const { facts } = playFuzzed(mission, seed, {
          nodes: 5,
          durationMs: 30_000,
          gapMsMax: 800,
          actions: 'any',
          faults: true,
          level: 'L1',
        })
        const nodelessFacts = new Set(
          facts
            .filter(fact => fact.kind.startsWith('fault-') || fact.kind === 'violated' || fact.kind === 'lost')
            .map(fact => fact.n),
        )
        const after = facts.filter(fact => fact.before.some(before => nodelessFacts.has(before)))
        expect(after, `seed ${seed}`).toEqual([])
      }
    }
  })

  test('does not order two nodes through a partition, only through a delivered message', () => {
    const harness = createHarness()
    harness.fault(1_000, 'cut', 'partition', { side: ['A'] }, 5_000)
    harness.act(2_000, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.act(2_000, 1, { kind: 'say', to: 'A', text: 'x' })
    harness.act(7_000, 2, { kind: 'mark' })
    harness.act(7_000, 1, { kind: 'say', to: 'C', text: 'y' })
    harness.sim.runUntil(10_000)
    const clocks = clocksOf(harness.facts)
    const [mark, delivered] = [
      harness.factsOfKind('acted').find(fact => fact.action.kind === 'mark'),
      harness.factsOfKind('delivered')[0],
    ]
    expect([...(clocks[mark?.n ?? -1] ?? [])]).toEqual([['C', 1]])
    expect(clocks[delivered?.n ?? -1]).toEqual(
      new Map([
        ['C', 2],
        ['B', 4],
      ]),
    )
  })

  test("links a reply to the same client's next request", () => {
    const harness = createHarness({ hasClients: true, player: 'bot' })
    harness.sim.runUntil(30_000)
    const [first, second] = [harness.factsOfKind('replied')[0], harness.factsOfKind('requested')[1]]
    expect(causalPast(harness.facts, ...second!.before).has(first!.n)).toBe(true)
  })
})
