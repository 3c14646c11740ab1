import { describe, expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { causalPast } from '../sim/causal-past.ts'
import { sampleMissions } from '../../helpers/missions.ts'

const NODES = 5
const TRIPLES = sampleSize({ test: 250, soak: 1_000 })
/** Number of distinct query times. Few enough that the brute-force results can be cached. */
const SAMPLE_TIMES = sampleSize({ test: 12, soak: 50 })
const ids = nodeIds(NODES)

function factsOf(id: string, seed: number): Fact[] {
  const facts: Fact[] = []
  playHeadlessRound(
    missions[id]!,
    { seed, nodes: NODES, durationMs: 240_000, rules: 'good', chaos: 'random', level: 'L2' },
    fact => facts.push(fact),
  )
  return facts
}

/** Returns the causal past of a node's facts up to a time, by brute force. */
const causalPastOf = (facts: readonly Fact[], node: NodeId, untilMs: number): Set<FactNo> =>
  causalPast(facts, ...facts.filter(fact => fact.node === node && fact.atMs <= untilMs).map(({ n }) => n))

describe.each(sampleMissions('election'))('CausalHistory in a round of $id', ({ id }) => {
  const facts = factsOf(id, 11)
  const knowledge = new CausalHistory(facts, ids)
  const draw = (purpose: string, n: number, max: number): number => drawBetween(11, purpose, n, 0, 0, max)
  const untilOf = (ms: number): FactNo => facts.findLastIndex(fact => fact.atMs <= ms)

  test(`agrees with graph reachability for ${TRIPLES} random (event, node, time) triples`, () => {
    const endMs = facts.at(-1)!.atMs
    const pastCache = new Map<string, Set<FactNo>>()
    let known = 0
    let nodelessCount = 0
    for (let n = 0; n < TRIPLES; n++) {
      const node = ids[draw('node', n, NODES - 1)]!
      const ms = Math.floor((endMs * draw('time', n, SAMPLE_TIMES - 1)) / (SAMPLE_TIMES - 1))
      const key = `${node} ${ms}`
      const past = pastCache.get(key) ?? causalPastOf(facts, node, ms)
      pastCache.set(key, past)
      // Draw half of the events near the horizon, where errors would show.
      const until = untilOf(ms)
      const event =
        n % 2 === 0
          ? draw('event', n, facts.length - 1)
          : Math.max(0, Math.min(facts.length - 1, until - 60 + draw('near', n, 80)))
      const last = knowledge.lastFactOf(node, until)
      expect([n, last !== null && knowledge.isInPast(event, last)]).toEqual([n, past.has(event)])
      if (past.has(event)) known++
      if (facts[event]!.node === null) nodelessCount++
    }
    // Both outcomes must be common. Nodes know less in a star topology than in a full mesh.
    expect(known).toBeGreaterThan(TRIPLES / 6)
    expect(known).toBeLessThan((TRIPLES * 4) / 5)
    expect(nodelessCount).toBeGreaterThan(0)
  })

  test('horizon returns the latest known fact of each node', () => {
    for (let n = 0; n < 40; n++) {
      const node = ids[n % NODES]!
      const until = draw('until', n, facts.length - 1)
      const last = knowledge.lastFactOf(node, until)
      const past = last === null ? new Set<FactNo>() : causalPast(facts, last)
      for (const item of knowledge.horizon(node, until)) {
        const own = facts.filter(fact => fact.node === item.node && past.has(fact.n)).at(-1) ?? null
        expect(item).toEqual({ node: item.node, fact: own?.n ?? null, atMs: own?.atMs ?? null })
      }
    }
  })
})

test('no node can know of a fault, a lost message or a held message', () => {
  const facts = factsOf('election', 3)
  const knowledge = new CausalHistory(facts, ids)
  const unknowable = facts.filter(({ kind }) => kind === 'lost' || kind === 'fault-started' || kind === 'held')
  expect(unknowable.length).toBeGreaterThan(10)
  for (const node of ids) {
    const last = knowledge.lastFactOf(node, facts.length)!
    expect(unknowable.filter(({ n }) => knowledge.isInPast(n, last))).toEqual([])
  }
})
