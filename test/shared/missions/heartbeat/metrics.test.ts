import { expect, test } from 'vitest'
import { buildReport } from '#shared/review/report/index.ts'
import { metrics } from '#shared/missions/heartbeat/metrics.ts'
import type { MetricDefinition } from '#shared/missions/kit/checks.ts'
import { missions } from '#shared/missions/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { tierOf } from '../../../helpers/missions.ts'
import type { FactDraft } from '../invariant-harness.ts'
import { replay } from '../../../helpers/recordings.ts'
import { recordTestRound } from '../test-rounds.ts'

const heartbeat = missions['heartbeat'] as Mission
const cluster = { nodes: nodeIds(3), timings: heartbeat.setup.timings('L2'), majority: 2 }

/** Returns the value of a metric at `nowMs`, after the given facts in a cluster of three. */
function valueOf(
  metric: MetricDefinition,
  drafts: readonly [atMs: number, draft: object][],
  nowMs: number,
): number | null {
  const state = metric.init(cluster)
  drafts.forEach(([atMs, draft], n) =>
    metric.fold(state, { ...(draft as FactDraft), before: [], because: [], n, atMs } as Fact),
  )
  return metric.value(state, nowMs)
}
const acted = (node: string, action: object): object => ({
  kind: 'acted',
  node,
  action,
  rule: null,
  message: null,
  request: null,
})
const suspects = (node: string, peer: string): object => acted(node, { kind: 'suspect', peer })
const hears = (node: string, from: string, message: number): object => ({
  kind: 'delivered',
  node,
  from,
  message: `${from}${message}`,
  inboxNumber: message,
  copy: 0,
  body: { kind: 'heartbeat', seq: message },
})
const trusts = (node: string, message: number): object => acted(node, { kind: 'trust', message })
const crashes = (node: string): object => ({ kind: 'crashed', node, lostWrite: false })
const restarts = (node: string): object => ({ kind: 'restarted', node })
const starts = (fault: string): object => ({
  kind: 'fault-started',
  node: null,
  fault,
  type: 'loss',
  params: {},
  endsAtMs: null,
  nodes: [],
  links: [],
})
const ends = (fault: string): object => ({ kind: 'fault-ended', node: null, fault, type: 'loss', healed: true })

test('detection: is the mean time from a crash to each suspicion, and zero for an earlier suspicion', () => {
  expect(valueOf(metrics.detection, [], 60_000)).toBeNull()
  expect(
    valueOf(
      metrics.detection,
      [
        [10_000, crashes('C')],
        [22_000, suspects('A', 'C')],
        [26_000, suspects('B', 'C')],
      ],
      60_000,
    ),
  ).toBe(14_000)
  expect(
    valueOf(
      metrics.detection,
      [
        [5_000, suspects('A', 'C')],
        [10_000, crashes('C')],
        [26_000, suspects('B', 'C')],
      ],
      60_000,
    ),
  ).toBe(8_000)
  // The node restarted before anybody suspected it, so nothing was detected.
  expect(
    valueOf(
      metrics.detection,
      [
        [10_000, crashes('C')],
        [12_000, restarts('C')],
        [26_000, suspects('B', 'C')],
      ],
      60_000,
    ),
  ).toBeNull()
})

test('detection: counts only the final suspicion, if a late heartbeat restores trust in a crashed node', () => {
  const facts: [number, object][] = [
    [10_000, crashes('C')],
    [18_000, suspects('A', 'C')],
    [20_000, hears('A', 'C', 1)],
    [21_000, trusts('A', 1)],
  ]
  expect(valueOf(metrics.detection, facts, 30_000)).toBeNull()
  expect(valueOf(metrics.detection, [...facts, [34_000, suspects('A', 'C')]], 60_000)).toBe(24_000)
  expect(valueOf(metrics.detection, [...facts, [34_000, suspects('A', 'C')], [50_000, restarts('C')]], 60_000)).toBe(
    24_000,
  )
})

test('detection: becomes the longest undetected time once completeness is violated', () => {
  const late = {
    kind: 'violated',
    node: null,
    invariant: 'strong-completeness',
    key: 'B C 0',
    severity: 'severe',
    values: { node: 'B', peer: 'C', crashedAtMs: 10_000, heartbeatAtMs: null, withinMs: 30_000 },
  }
  const facts: [number, object][] = [
    [10_000, crashes('C')],
    [18_000, suspects('A', 'C')],
  ]
  expect(valueOf(metrics.detection, facts, 39_000)).toBe(8_000)
  expect(valueOf(metrics.detection, [...facts, [40_000, late]], 40_000)).toBe(30_000)
  expect(valueOf(metrics.detection, [...facts, [40_000, late]], 60_000)).toBe(50_000)
  for (const end of [suspects('B', 'C'), restarts('C'), crashes('B')])
    expect(valueOf(metrics.detection, [...facts, [40_000, late], [45_000, end]], 60_000)).toBe(35_000)
  // C has restarted, but B has not heard from it, so the violation still counts.
  expect(valueOf(metrics.detection, [...facts, [20_000, restarts('C')], [40_000, late]], 60_000)).toBe(30_000)
})

test('detection: misses its objective in every round that violates completeness', tierOf('heartbeat'), () => {
  const objectivesMet = [1, 2, 3].flatMap(seed => {
    const { violations, missionMetrics } = buildReport(
      replay(recordTestRound(heartbeat, { seed, nodes: 5, durationMs: 300_000, rules: 'trusting', chaos: 'default' })),
      heartbeat,
    )
    return violations.some(({ invariant }) => invariant === 'strong-completeness')
      ? [missionMetrics.find(({ id }) => id === 'detection')?.met]
      : []
  })
  expect(objectivesMet.length).toBeGreaterThan(0)
  expect(new Set(objectivesMet)).toEqual(new Set([false]))
})

const earlySuspicion: [number, object][] = [
  [10_000, hears('A', 'B', 1)],
  [24_000, suspects('A', 'B')],
]

test('mistakes: counts, per minute, the suspicions that the longest adaptive timeout (24 s) would have prevented', () => {
  expect(valueOf(metrics.mistakes, [...earlySuspicion, [32_000, hears('A', 'B', 2)]], 59_000)).toBeNull()
  expect(valueOf(metrics.mistakes, [...earlySuspicion, [34_000, hears('A', 'B', 2)]], 120_000)).toBe(0.5)
  expect(valueOf(metrics.mistakes, [...earlySuspicion, [34_001, hears('A', 'B', 2)]], 120_000)).toBe(0)
  expect(valueOf(metrics.mistakes, earlySuspicion, 120_000)).toBe(0)
})

test('mistakes: counts a suspicion once, however many heartbeats arrive before it is retracted', () => {
  const once: [number, object][] = [...earlySuspicion, [26_000, hears('A', 'B', 2)], [30_000, hears('A', 'B', 3)]]
  expect(valueOf(metrics.mistakes, once, 60_000)).toBe(1)
  const again: [number, object][] = [
    [31_000, trusts('A', 3)],
    [44_000, suspects('A', 'B')],
    [46_000, hears('A', 'B', 4)],
  ]
  expect(valueOf(metrics.mistakes, [...once, ...again], 60_000)).toBe(2)
})

test('mistakes: does not count the suspicion of a crashed node that restarts soon', () => {
  const facts: [number, object][] = [
    [10_000, hears('A', 'B', 1)],
    [11_000, crashes('B')],
    [24_000, suspects('A', 'B')],
    [25_000, restarts('B')],
    [26_000, hears('A', 'B', 2)],
  ]
  expect(valueOf(metrics.mistakes, facts, 60_000)).toBe(0)
})

test('mistake-time: lasts until the suspicion is retracted or the peer crashes', () => {
  expect(
    valueOf(
      metrics['mistake-time'],
      [
        [10_000, suspects('A', 'B')],
        [14_000, hears('A', 'B', 1)],
        [16_000, trusts('A', 1)],
      ],
      60_000,
    ),
  ).toBe(6_000)
  expect(
    valueOf(
      metrics['mistake-time'],
      [
        [10_000, suspects('A', 'B')],
        [20_000, crashes('B')],
      ],
      60_000,
    ),
  ).toBe(10_000)
  expect(valueOf(metrics['mistake-time'], [[10_000, suspects('A', 'B')]], 60_000)).toBe(50_000)
})

test('accuracy: is the percentage of correct beliefs over all pairs and times, excluding crashed observers', () => {
  expect(valueOf(metrics.accuracy, [], 60_000)).toBe(100)
  // One pair of six is wrong for half the time.
  expect(valueOf(metrics.accuracy, [[30_000, suspects('A', 'B')]], 60_000)).toBe(91)
  // C is down from 30 s on. Two observers with two peers each are both wrong about C until the end.
  expect(valueOf(metrics.accuracy, [[30_000, crashes('C')]], 60_000)).toBe(80)
})

test('agreement: is the time from the last heal until all beliefs are correct, and has no value during a fault', () => {
  expect(
    valueOf(
      metrics.agreement,
      [
        [10_000, starts('f')],
        [12_000, suspects('A', 'B')],
      ],
      60_000,
    ),
  ).toBeNull()
  const healed: [number, object][] = [
    [10_000, starts('f')],
    [12_000, suspects('A', 'B')],
    [30_000, ends('f')],
  ]
  expect(valueOf(metrics.agreement, healed, 60_000)).toBeNull()
  expect(valueOf(metrics.agreement, healed, 160_000)).toBe(130_000)
  expect(valueOf(metrics.agreement, [...healed, [33_000, hears('A', 'B', 1)], [37_000, trusts('A', 1)]], 60_000)).toBe(
    7_000,
  )
})
