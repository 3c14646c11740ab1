import { describe, expect, test } from 'vitest'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { holdsLease } from '#shared/missions/election/protocol.ts'
import type { Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { ClusterInfo } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { faults } from '#shared/faults/index.ts'
import type { FactDraft } from '../invariant-harness.ts'
import { playTestRound } from '../test-rounds.ts'

const election = missions['election'] as Mission
const metrics = election.scoring.metrics as Record<'leaderless' | 'recovery' | 'split-votes' | 'two-believe', Metric>
const clusterOf = (nodes: number): ClusterInfo => ({
  nodes: nodeIds(nodes),
  timings: election.setup.timings('L2'),
  majority: (nodes >> 1) + 1,
})

/** Returns a metric's value at `nowMs` after the given hand-written facts. */
function valueOf(metric: Metric, drafts: readonly [atMs: number, draft: object][], nowMs: number): number | null {
  const state = metric.init(clusterOf(3))
  drafts.forEach(([atMs, draft], n) =>
    metric.fold(state, { ...(draft as FactDraft), before: [], because: [], n, atMs } as Fact),
  )
  return metric.value(state, nowMs)
}
const heartbeat = (node: string, term: number, n = 1): object => ({
  kind: 'sent',
  node,
  to: 'B',
  message: `${node}${term}${n}`,
  arrivals: [2_500],
  body: { kind: 'heartbeat', term, seq: n },
})
const requestVote = (node: string, term: number): object => ({
  kind: 'sent',
  node,
  to: 'B',
  message: `${node}?${term}`,
  arrivals: [2_500],
  body: { kind: 'request-vote', term },
})
const acked = (node: string, from: string, term: number, n = 1): object => ({
  kind: 'delivered',
  node,
  from,
  message: `${from}!${term}${n}`,
  inboxNumber: n,
  copy: 0,
  body: { kind: 'heartbeat-ack', term, seq: n },
})

describe('leaderless', () => {
  const leaderlessTime: Metric = {
    ...metrics.leaderless,
    value: (state, nowMs) => metrics.leaderless.totals?.at(state, nowMs)['withoutMs'] ?? null,
  }

  test('is a percentage, and has no value during the first minute', () => {
    expect([59_999, 60_000].map(nowMs => valueOf(metrics.leaderless, [], nowMs))).toEqual([null, 100])
  })

  test.each([2, 5, 50])('distinguishes correct rules from endless split votes in a round of %i minutes', minutes => {
    const metric = metrics.leaderless
    const durationMs = minutes * 60_000
    const met = ['good', 'in-step'].map(rules => {
      const state = metric.init(clusterOf(5))
      playTestRound(election, { seed: 1, nodes: 5, durationMs, rules, chaos: 'default' }, fact =>
        metric.fold(state, fact),
      )
      return meetsObjective(metric, metric.value(state, durationMs))
    })
    expect(met).toEqual([true, false])
  })

  test('counts all time except from an acknowledgement by a majority until 14 s after that heartbeat was sent', () => {
    const lease: [number, object][] = [
      [10_000, heartbeat('A', 1)],
      [15_000, acked('A', 'B', 1)],
    ]
    expect(valueOf(leaderlessTime, [], 30_000)).toBe(30_000)
    expect(valueOf(leaderlessTime, lease, 20_000)).toBe(15_000)
    expect(valueOf(leaderlessTime, lease, 24_000)).toBe(15_000)
    expect(valueOf(leaderlessTime, lease, 30_000)).toBe(21_000)
  })

  test('treats a lease as ended when its holder crashes or steps down', () => {
    const lease: [number, object][] = [
      [10_000, heartbeat('A', 1)],
      [15_000, acked('A', 'B', 1)],
    ]
    for (const end of [
      { kind: 'crashed', node: 'A' },
      { kind: 'acted', node: 'A', action: { kind: 'step-down' }, rule: null, message: null, request: null },
    ]) {
      expect(valueOf(leaderlessTime, [...lease, [18_000, end]], 30_000)).toBe(27_000)
    }
  })

  test('agrees within 500 ms with sampling every node ten times a second', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const { inputs, settings } = playTestRound(
        election,
        { seed, nodes: 5, durationMs: 200_000, rules: 'good', chaos: 'default' },
        () => {},
      )
      const state = metrics.leaderless.init(clusterOf(5))
      const sim = startSimulation(
        { mission: election, faults, sink: fact => metrics.leaderless.fold(state, fact) },
        seed,
        settings,
      )
      const waiting = [...inputs]
      let withoutMs = 0
      for (let atMs = 0; atMs < 200_000; atMs += 100) {
        for (let next = waiting[0]; next !== undefined && next.atMs <= atMs; next = waiting[0]) {
          sim.submit(next)
          waiting.shift()
        }
        sim.runUntil(atMs)
        // A paused node still holds its lease, although it cannot use it.
        const leased = sim.ids.some(
          (_, seat) => sim.world.nodes[seat]?.isUp === true && holdsLease(sim.self(seat) as Self),
        )
        if (!leased) withoutMs += 100
      }
      expect(Math.abs((leaderlessTime.value(state, 200_000) ?? 0) - withoutMs), `seed ${seed}`).toBeLessThan(500)
    }
  })
})

test('split-votes counts the terms with several candidates and no leader', () => {
  expect(valueOf(metrics['split-votes'], [], 1)).toBe(0)
  expect(
    valueOf(
      metrics['split-votes'],
      [
        [1, requestVote('A', 1)],
        [2, requestVote('B', 1)],
        [3, requestVote('A', 2)],
        [4, requestVote('B', 3)],
        [5, requestVote('C', 3)],
        [6, heartbeat('C', 3)],
      ],
      10,
    ),
  ).toBe(1)
})

test("two-believe counts from the second leader's first heartbeat until either leader steps down or crashes", () => {
  const both: [number, object][] = [
    [1_000, heartbeat('A', 1)],
    [5_000, heartbeat('B', 2)],
  ]
  const higherTerm: object = {
    kind: 'delivered',
    node: 'A',
    from: 'B',
    message: 'x',
    inboxNumber: 4,
    copy: 0,
    body: { kind: 'heartbeat', term: 2, seq: 1 },
  }
  const adopts: object = {
    kind: 'acted',
    node: 'A',
    action: { kind: 'adopt-term', message: 4, durable: true },
    rule: null,
    message: 'x',
    request: null,
  }
  expect(valueOf(metrics['two-believe'], both, 9_000)).toBe(4_000)
  expect(valueOf(metrics['two-believe'], [...both, [7_000, higherTerm], [8_000, adopts]], 20_000)).toBe(3_000)
  expect(valueOf(metrics['two-believe'], [...both, [6_000, { kind: 'crashed', node: 'B' }]], 20_000)).toBe(1_000)
})

test('recovery counts from when the cluster became stable, and has no value until a lease exists or is overdue', () => {
  const fault: [number, object][] = [
    [
      1_000,
      { kind: 'fault-started', node: null, fault: 'f', type: 'loss', params: {}, endsAtMs: null, nodes: [], links: [] },
    ],
    [4_000, { kind: 'fault-ended', node: null, fault: 'f', type: 'loss', healed: true }],
  ]
  expect(valueOf(metrics.recovery, fault.slice(0, 1), 9_000)).toBeNull()
  expect(valueOf(metrics.recovery, fault, 244_000)).toBeNull()
  expect(valueOf(metrics.recovery, fault, 244_001)).toBe(240_001)
  expect(valueOf(metrics.recovery, [...fault, [10_000, heartbeat('A', 1)], [15_000, acked('A', 'B', 1)]], 90_000)).toBe(
    11_000,
  )
  // A rate limit releases its queue when it ends. The cluster is stable only after those messages arrive.
  const released: [number, object] = [
    4_000,
    { kind: 'released', node: null, message: 'x', from: 'A', to: 'B', copy: 0, inMs: 5_000 },
  ]
  expect(
    valueOf(metrics.recovery, [...fault, released, [10_000, heartbeat('A', 1)], [15_000, acked('A', 'B', 1)]], 90_000),
  ).toBe(6_000)
})
