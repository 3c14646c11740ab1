import { describe, expect, test } from 'vitest'
import { playRound } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { nodeIds } from '#shared/sim/create.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { draws } from '../../draws.ts'
import { pastOf } from '../sim/past.ts'
import { engineMissions } from '../../missions.ts'

const NODES = 5
const TRIPLES = draws({ test: 250, soak: 1_000 })
/** Number of distinct query times. Few enough that the brute-force results can be cached. */
const TIMES = draws({ test: 12, soak: 50 })
const WAYS = draws({ test: 40, soak: 200 })
const KNOWERS = draws({ test: 30, soak: 120 })
const ids = nodeIds(NODES)

function factsOf(id: string, seed: number): Fact[] {
  const facts: Fact[] = []
  playRound(
    scenarios[id]!,
    { seed, nodes: NODES, durationMs: 240_000, rules: 'good', chaos: 'monkey', level: 'L2' },
    fact => facts.push(fact),
  )
  return facts
}

/** Returns a fact and all facts that depend on it, by brute force. */
function futureOf(facts: readonly Fact[], from: FactNo): Set<FactNo> {
  const future = new Set([from])
  for (const { n, before } of facts) if (before.some(cause => future.has(cause))) future.add(n)
  return future
}

/** Returns the causal past of a node's facts up to a time, by brute force. */
const knownTo = (facts: readonly Fact[], node: NodeId, untilMs: number): Set<FactNo> =>
  pastOf(facts, ...facts.filter(fact => fact.node === node && fact.atMs <= untilMs).map(({ n }) => n))

describe.each(Object.keys(engineMissions))('CausalHistory in a round of %s', id => {
  const facts = factsOf(id, 11)
  const knowledge = new CausalHistory(facts, ids)
  const draw = (what: string, n: number, max: number): number => drawBetween(11, what, n, 0, 0, max)
  const untilOf = (ms: number): FactNo => facts.findLastIndex(fact => fact.atMs <= ms)

  test(`agrees with graph reachability for ${TRIPLES} random (event, node, time) triples`, () => {
    const endMs = facts.at(-1)!.atMs
    const pastCache = new Map<string, Set<FactNo>>()
    let known = 0
    let worldly = 0
    for (let n = 0; n < TRIPLES; n++) {
      const node = ids[draw('node', n, NODES - 1)]!
      const ms = Math.floor((endMs * draw('time', n, TIMES - 1)) / (TIMES - 1))
      const key = `${node} ${ms}`
      const past = pastCache.get(key) ?? knownTo(facts, node, ms)
      pastCache.set(key, past)
      // Draw half of the events near the horizon, where errors would show.
      const until = untilOf(ms)
      const event =
        n % 2 === 0
          ? draw('event', n, facts.length - 1)
          : Math.max(0, Math.min(facts.length - 1, until - 60 + draw('near', n, 80)))
      expect([n, knowledge.couldKnow(node, event, until)]).toEqual([n, past.has(event)])
      if (past.has(event)) known++
      if (facts[event]!.node === null) worldly++
    }
    // Both outcomes must be common. Nodes know less in a star topology than in a full mesh.
    expect(known).toBeGreaterThan(TRIPLES / 6)
    expect(known).toBeLessThan((TRIPLES * 4) / 5)
    expect(worldly).toBeGreaterThan(0)
  })

  test('causalPathTo returns a causal chain that ends where the node first learns of the fact', () => {
    let ways = 0
    let none = 0
    for (let n = 0; n < WAYS; n++) {
      const node = ids[draw('to', n, NODES - 1)]!
      // In a full mesh, only the very last fact is sure not to have spread.
      const event =
        n === 0
          ? facts.findLastIndex(fact => fact.node !== null && fact.node !== node)
          : draw('news', n, facts.length - 1)
      const way = knowledge.causalPathTo(node, event)
      const future = futureOf(facts, event)
      const first = facts.find(fact => fact.node === node && future.has(fact.n))?.n ?? null
      expect(knowledge.firstAwareAt(node, event)).toBe(first)
      expect(way === null).toBe(first === null)
      if (way === null) none++
      else ways++
      expect(way?.[0] ?? event).toBe(event)
      expect(way?.at(-1) ?? null).toBe(first)
      way?.slice(1).forEach((one, at) => expect(facts[one]!.before).toContain(way![at]))
    }
    expect(ways).toBeGreaterThan(WAYS / 4)
    expect(none).toBeGreaterThan(0)
  })

  test('firstAwareOfAll returns the first fact that depends on all given facts, and the last one learned', () => {
    let all = 0
    let never = 0
    for (let n = 0; n < KNOWERS; n++) {
      const node = ids[draw('knower', n, NODES - 1)]!
      const some = Array.from({ length: 1 + draw('some', n, 3) }, (_, at) => draw('one', n * 10 + at, facts.length - 1))
      const futures = some.map(one => futureOf(facts, one))
      const first = facts.find(fact => fact.node === node && futures.every(future => future.has(fact.n)))?.n ?? null
      const found = knowledge.firstAwareOfAll(node, some)
      expect(found?.awareAt ?? null).toBe(first)
      if (found === null) {
        never++
        continue
      }
      all++
      expect(some).toContain(found.lastLearned)
      expect(knowledge.firstAwareAt(node, found.lastLearned)).toBe(first)
    }
    expect(all).toBeGreaterThan(KNOWERS / 6)
    expect(never).toBeGreaterThan(0)
  })

  test('horizon returns the latest known fact of each node', () => {
    for (let n = 0; n < 40; n++) {
      const node = ids[n % NODES]!
      const until = draw('until', n, facts.length - 1)
      const last = knowledge.lastFactOf(node, until)
      const past = last === null ? new Set<FactNo>() : pastOf(facts, last)
      for (const one of knowledge.horizon(node, until)) {
        const own = facts.filter(fact => fact.node === one.node && past.has(fact.n)).at(-1) ?? null
        expect(one).toEqual({ node: one.node, fact: own?.n ?? null, atMs: own?.atMs ?? null })
      }
    }
  })
})

test('no node can know of a fault, a lost message or a held message', () => {
  const facts = factsOf('election', 3)
  const knowledge = new CausalHistory(facts, ids)
  const unknowable = facts.filter(({ kind }) => kind === 'lost' || kind === 'fault-started' || kind === 'held')
  expect(unknowable.length).toBeGreaterThan(10)
  for (const { n } of unknowable) for (const node of ids) expect(knowledge.firstAwareAt(node, n)).toBeNull()
})
