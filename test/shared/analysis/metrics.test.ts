import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import {
  BUCKET_MS,
  BUCKETS_MAX,
  foldMetrics,
  LIVE_PERCENTILES,
  metricsOf,
  createMetricsState,
  WINDOW_BUCKETS,
} from '#shared/analysis/metrics.ts'
import type { MetricsState } from '#shared/analysis/metrics.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { BUCKET_MS as LATENCY_BUCKET_MS } from '#shared/sim/model/histogram.ts'
import { replay } from '../../helpers/recordings.ts'

const mission = missions['election']!

function factsOf(seed: number, minutes = 5): { facts: readonly Fact[]; nodes: readonly string[] } {
  const recording = recordHeadlessRound(mission, {
    seed,
    nodes: 5,
    durationMs: minutes * 60_000,
    rules: 'good',
    chaos: 'random',
  })
  return { facts: replay(recording).facts, nodes: recording.header.nodes }
}

function foldAll(
  facts: readonly Fact[],
  nodes: readonly string[],
  transform = (state: MetricsState): MetricsState => state,
): MetricsState {
  let state = createMetricsState(nodes)
  for (const fact of facts) {
    foldMetrics(state, fact, mission)
    state = transform(state)
  }
  return state
}

/** Brute-force nearest-rank percentile, with each latency rounded up to its histogram boundary. */
function slowPercentile(tookMs: readonly number[], percent: number): number | null {
  const sorted = tookMs
    .map(ms => Math.max(1, Math.ceil(ms / LATENCY_BUCKET_MS)) * LATENCY_BUCKET_MS)
    .toSorted((a, b) => a - b)
  return sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? null
}

describe('time series metrics', { tags: 'slow' }, () => {
  test.each([1, 2, 3, 4, 5, 6])('match a brute-force computation from the facts, seed %i', seed => {
    const { facts, nodes } = factsOf(seed)
    const metrics = metricsOf(foldAll(facts, nodes), mission)
    const replied = facts.filter((fact): fact is FactOf<'replied'> => fact.kind === 'replied')
    expect(replied.length).toBeGreaterThan(5)
    for (const [index, fromMs] of metrics.timesMs.entries()) {
      const within = (fact: Fact, buckets: number): boolean =>
        fact.atMs < fromMs + BUCKET_MS && fact.atMs >= fromMs + BUCKET_MS - buckets * BUCKET_MS
      for (const percent of LIVE_PERCENTILES)
        expect(metrics.latencyMs[String(percent)]?.[index]).toBe(
          slowPercentile(
            replied.filter(fact => within(fact, WINDOW_BUCKETS)).map(({ tookMs }) => tookMs),
            percent,
          ),
        )
      expect(metrics.errors.timeout[index]).toBe(
        facts.filter(fact => fact.kind === 'expired' && within(fact, 1)).length,
      )
      expect(metrics.errors.unreachable[index]).toBe(
        facts.filter(fact => fact.kind === 'unreachable' && within(fact, 1)).length,
      )
    }
    for (const node of nodes) {
      const heartbeats = facts.flatMap(fact =>
        fact.kind === 'delivered' && fact.node === node && fact.body.kind === 'heartbeat'
          ? ['came']
          : fact.kind === 'lost' && fact.to === node && / beat /.test(fact.message)
            ? ['lost']
            : [],
      )
      expect(metrics.missedHeartbeats?.[node]).toBe(heartbeats.length - 1 - heartbeats.lastIndexOf('came'))
    }
    const terms = nodes.map(node =>
      Number(
        (
          facts.findLast((fact): fact is FactOf<'stored'> => fact.kind === 'stored' && fact.node === node)?.disk as
            | { term?: number }
            | undefined
        )?.term ?? 0,
      ),
    )
    expect(nodes.map(node => metrics.replicationLag?.byNode[node])).toEqual(
      terms.map(term => Math.max(...terms) - term),
    )
  })

  test.each([1, 2, 4, 5])('report the queue depth that each node actually has, seed %i', seed => {
    const replayed = replay(
      recordHeadlessRound(mission, { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'random' }),
    )
    const cursor = createReplayCursor(replayed)
    const { nodes } = replayed.recording.header
    let max = 0
    for (let atMs = 10_000; atMs < 300_000; atMs += 10_000) {
      const { queueNow } = metricsOf(
        foldAll(
          replayed.facts.filter(fact => fact.atMs <= atMs),
          nodes,
        ),
        mission,
      )
      const actualDepths = cursor
        .at(atMs)
        .selves.map(({ inbox, requests }) => inbox.filter(({ handled }) => !handled).length + requests.length)
      expect(
        nodes.map(node => queueNow[node]),
        `at ${atMs} ms`,
      ).toEqual(actualDepths)
      max = Math.max(max, ...actualDepths)
    }
    expect(max).toBeGreaterThan(1)
  })

  test.each(['quorum-store', 'logical-clocks'])(
    'in %s, show a partitioned node lagging and catching up, and no missed heartbeats',
    id => {
      const mission = missions[id] as Mission
      const settings = createSettings(mission, 2, 5, 600_000, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot'])
      const state = createMetricsState(nodeIds(5))
      const sim = startSimulation({ mission, faults, sink: fact => foldMetrics(state, fact, mission) }, 2, settings)
      sim.submit({
        kind: 'fault',
        atMs: 60_000,
        id: 'cut',
        type: 'partition',
        params: { side: ['E'] },
        durationMs: 120_000,
      })
      const lagsFrom = (fromMs: number): number[] =>
        Array.from({ length: 120 }, (_, second) => {
          sim.runUntil(fromMs + second * 1_000)
          return metricsOf(state, mission).replicationLag?.byNode['E'] ?? NaN
        })
      const duringPartition = lagsFrom(61_000)
      const after = lagsFrom(300_000)
      expect(duringPartition.at(-1)).toBeGreaterThan(2)
      expect(after).toContain(0)
      expect(Math.max(...after)).toBeLessThan(duringPartition.at(-1) ?? 0)
      expect(metricsOf(state, mission).missedHeartbeats).toBeNull()
    },
  )

  test('survive a JSON round trip after every fact', () => {
    const { facts, nodes } = factsOf(7)
    expect(foldAll(facts, nodes, state => JSON.parse(JSON.stringify(state)) as MetricsState)).toEqual(
      foldAll(facts, nodes),
    )
  })

  test('use bounded space', () => {
    const { facts, nodes } = factsOf(8, 60)
    const state = createMetricsState(nodes)
    const sizes: number[] = []
    let atMs = 600_000
    for (const fact of facts) {
      foldMetrics(state, fact, mission)
      if (fact.atMs < atMs) continue
      sizes.push(JSON.stringify(state).length)
      atMs += 600_000
    }
    expect(state.buckets).toHaveLength(BUCKETS_MAX)
    expect(sizes.length).toBeGreaterThan(4)
    expect(Math.max(...sizes)).toBeLessThan((sizes[0] ?? 0) * 1.3)
  })

  test('create at most BUCKETS_MAX buckets after a long gap', () => {
    const { facts, nodes } = factsOf(9)
    const last = facts.at(-1)!
    const state = foldAll(
      [...facts, { ...last, kind: 'ended', node: null, n: last.n + 1, atMs: 90_000_000 } as Fact],
      nodes,
    )
    expect(state.buckets.length).toBeLessThanOrEqual(BUCKETS_MAX)
    expect(state.buckets.at(-1)?.fromMs).toBe(90_000_000)
    expect(ERROR_CAUSES.every(cause => state.buckets.at(-1)?.errors[cause] === 0)).toBe(true)
  })

  test('count a reply as wrong if a violation cites it', () => {
    const nodes = ['A', 'B', 'C']
    const base = { before: [], because: [], atMs: 1_000 }
    const answer = {
      ...base,
      n: 5,
      kind: 'replied',
      node: 'A',
      request: 'r',
      client: 0,
      local: 1,
      reply: {},
      tookMs: 60,
    } as unknown as Fact
    const violation = (because: number[]): Fact =>
      ({
        ...base,
        n: 6,
        kind: 'violated',
        invariant: 'x',
        key: 'k',
        severity: 'severe',
        values: {},
        node: null,
        because,
      }) as unknown as Fact
    expect(metricsOf(foldAll([answer, violation([5])], nodes), mission).errors.wrong).toEqual([1])
    expect(metricsOf(foldAll([answer, violation([4])], nodes), mission).errors.wrong).toEqual([0])
  })
})
