import { describe, expect, test } from 'vitest'
import { findAttentionItems } from '#client/model/cluster/attention.ts'
import type { ObservedCluster } from '#client/model/cluster/instructor-model.ts'
import { missions } from '#shared/missions/index.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import { incidentAt } from '../../../shared/analysis/results.ts'

const election = missions['election']!

/** Returns a cluster with these leaders since `sinceMs`, and violations at the given times. */
function fakeCluster(
  cluster: number,
  leaders: string[],
  sinceMs: number,
  violationTimesMs: readonly number[] = [],
): ObservedCluster {
  return {
    cluster,
    name: `Cluster ${cluster}`,
    nodes: ['A', 'B', 'C'],
    hasLeaderRole: true,
    ended: false,
    observer: { faults: [] },
    leaders: () => leaders,
    leadersSinceMs: sinceMs,
    firstUnsafeMs: violationTimesMs.length === 0 ? null : Math.min(...violationTimesMs),
    incidents: violationTimesMs.map(atMs => incidentAt(atMs)),
  } as unknown as ObservedCluster
}
const idleAt = (cluster: number, seat: number, idleMs: number): IdleSeat => ({
  cluster,
  seat,
  idleMs,
  messages: 1,
  requests: 0,
  rule: 'grant-vote',
  hasStandIn: false,
})
const kinds = (clusters: readonly ObservedCluster[], idle: readonly IdleSeat[], atMs: number): string[] =>
  findAttentionItems(election, 'L2', clusters, idle, () => atMs).map(({ cluster, kind }) => `${cluster} ${kind}`)

describe('findAttentionItems', () => {
  test('ranks first violations, then no leader, then idle students, then several leaders', () => {
    const clusters = [
      fakeCluster(0, ['A'], 0, [95_000]),
      fakeCluster(1, ['A', 'B'], 80_000),
      fakeCluster(2, ['A'], 0),
      fakeCluster(3, [], 50_000),
      fakeCluster(4, [], 40_000),
      fakeCluster(5, ['A'], 0),
    ]
    expect(kinds(clusters, [idleAt(2, 0, 10_000), idleAt(2, 1, 10_000)], 100_000)).toEqual([
      '0 violation',
      '4 stuck',
      '3 stuck',
      '2 idle',
      '1 leaders',
    ])
  })

  test("reports no leader after 10 s with idle students, otherwise after the mission's deadline", () => {
    const clusters = [fakeCluster(0, [], 60_000)]
    expect(kinds(clusters, [], 99_000)).toEqual([])
    expect(kinds(clusters, [], 101_000)).toEqual(['0 stuck'])
    expect(kinds(clusters, [idleAt(0, 1, 10_000)], 69_000)).toEqual([])
    expect(kinds(clusters, [idleAt(0, 1, 10_000)], 70_000)).toEqual(['0 stuck'])
  })

  describe('without a leader, under a fault', () => {
    const ALL = ['A', 'B', 'C']
    const underFault = (type: string, params: object, endedMs: number | null = null) => [
      {
        ...fakeCluster(0, [], 0),
        observer: { faults: [{ type, params, startedMs: 0, endedMs }] },
      } as unknown as ObservedCluster,
    ]

    test.each([
      ['partition', { side: ['A'] }],
      ['loss', { from: ALL, to: ALL, share: 30 }],
    ])('reports the cluster if the %s leaves a majority connected', (type, params) =>
      expect(kinds(underFault(type, params), [], 100_000)).toEqual(['0 stuck']),
    )

    test.each([
      ['loss', { from: ALL, to: ALL, share: 100 }],
      ['one-way', { from: ['A', 'B'], to: ALL }],
      ['pause', { nodes: ['A', 'B'] }],
    ])('reports nothing if the %s leaves no majority', (type, params) =>
      expect(kinds(underFault(type, params), [], 100_000)).toEqual([]),
    )

    test('allows time for an election once a majority is connected again', () => {
      const clusters = underFault('loss', { from: ALL, to: ALL, share: 100 }, 60_000)
      expect([99_000, 101_000].map(atMs => kinds(clusters, [], atMs))).toEqual([[], ['0 stuck']])
    })
  })

  test('reports a single idle student only after 30 s', () => {
    const clusters = [fakeCluster(0, ['A'], 0)]
    expect(kinds(clusters, [idleAt(0, 1, 25_000)], 100_000)).toEqual([])
    expect(kinds(clusters, [idleAt(0, 1, 30_000)], 100_000)).toEqual(['0 idle'])
  })

  test("reports only a cluster's first violation", () => {
    const clusters = [fakeCluster(0, ['A'], 0, [20_000, 70_000])]
    expect(findAttentionItems(election, 'L2', clusters, [], () => 75_000)).toMatchObject([{ forMs: 55_000 }])
    expect(kinds(clusters, [], 85_000)).toEqual([])
  })

  test('reports one violation in 15 s if a cluster has one every second', () => {
    const clusters = Array.from({ length: 40 }, (_, cluster) => fakeCluster(cluster, ['A'], 0, [cluster * 1_000]))
    expect(kinds(clusters, [], 59_000)).toEqual(['0 violation', '15 violation', '30 violation'])
    expect(kinds(clusters, [], 74_000)).toEqual(['15 violation', '30 violation'])
  })

  test('reports a violation for a minute and ignores ended clusters', () => {
    expect(kinds([fakeCluster(0, ['A'], 0, [40_001])], [], 100_000)).toEqual(['0 violation'])
    expect(kinds([fakeCluster(0, ['A'], 0, [40_000])], [], 100_000)).toEqual([])
    expect(kinds([{ ...fakeCluster(0, [], 0), ended: true }], [], 100_000)).toEqual([])
  })
})

test('ranks students covered by bots last', () => {
  const botCoveredSeats = [0, 1].map(seat => ({ ...idleAt(0, seat, 200_000), hasStandIn: true }))
  expect(kinds([fakeCluster(0, ['A', 'B'], 0)], botCoveredSeats, 100_000)).toEqual(['0 leaders'])
  expect(kinds([fakeCluster(0, ['A'], 0), fakeCluster(1, ['A'], 0, [95_000])], botCoveredSeats, 100_000)).toEqual([
    '1 violation',
    '0 stood-in',
  ])
  expect(kinds([fakeCluster(0, ['A'], 0)], botCoveredSeats.slice(1), 100_000)).toEqual([])
})

test('reports two absent students but not one', () => {
  const clusters = [fakeCluster(0, ['A'], 0), fakeCluster(1, ['A'], 0)]
  expect(findAttentionItems(election, 'L2', clusters, [], () => 100_000, [1, 2])).toMatchObject([
    { cluster: 1, kind: 'away' },
  ])
})
