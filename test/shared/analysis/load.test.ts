import { describe, expect, test } from 'vitest'
import { trackClocks } from '#shared/analysis/clock-skew.ts'
import { createLoadState, foldLoad, replicationLag } from '#shared/analysis/load.ts'
import { createMetricsState, foldMetrics, metricsOf } from '#shared/analysis/metrics.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { INBOX_MAX } from '#shared/sim/model/limits.ts'
import { factOf, violationOf } from './facts.ts'
import { createTinyMission } from './tiny-mission.ts'

const NODES = ['A', 'B']
const mission = createTinyMission()
mission.scoring.replicationProgress = { unit: 'keys', of: disk => Object.keys(disk).length }

const requested = (node = 'A', request = 'r') => factOf('requested', { node, request })
const served = (n: number, fields = {}) => factOf('replied', { n, request: 'r', reply: { kind: 'ok' }, ...fields })
const delivered = (inboxNumber: number, kind = 'ping') => factOf('delivered', { inboxNumber, body: { kind } })

describe('foldLoad', () => {
  function fold(facts: Fact[]) {
    const state = createLoadState(NODES)
    return { state, errors: facts.flatMap(fact => foldLoad(state, fact, mission, 2) ?? []) }
  }
  const complaint = factOf('complained', { request: 'r', wasServed: true })
  const violation = violationOf({ because: [1] })

  test.each<[string, Fact[], string[]]>([
    [
      'names the cause of each error',
      [served(1, { reply: { kind: 'no' } }), factOf('expired'), factOf('unreachable')],
      ['refused', 'timeout', 'unreachable'],
    ],
    ['counts a violation and the later complaint once', [served(1), violation, complaint], ['wrong']],
    ['counts a complaint and the later violation once', [served(1), complaint, violation], ['wrong']],
    ['ignores a complaint about a request that was not served', [{ ...complaint, wasServed: false }], []],
    ['remembers the given number of replies', [served(1), served(2), violation], ['wrong']],
    ['forgets older replies', [served(1), served(2), served(3), violation], []],
  ])('%s', (_title, facts, errors) => expect(fold(facts).errors).toEqual(errors))

  test.each<[string, Fact[], number, number]>([
    ['a request that moved on', [requested(), requested('B')], 0, 1],
    ['a redirect', [requested(), factOf('redirected', { request: 'r' })], 0, 0],
    ['a timeout', [requested(), factOf('expired', { request: 'r' })], 0, 0],
    [
      'a handled message',
      [delivered(1), delivered(2), factOf('acted', { action: { kind: 'pong', message: 1 } })],
      1,
      0,
    ],
    ['an overflow of the inbox', [delivered(1), delivered(2), delivered(INBOX_MAX + 1)], 2, 0],
    ['a crash', [requested(), requested('B', 'other'), delivered(1), factOf('crashed')], 0, 1],
  ])('knows the queue depths after %s', (_title, facts, A, B) => expect(fold(facts).state.queueDepth).toEqual({ A, B }))

  test('counts the heartbeats that were lost since the last delivered one', () => {
    const lost = (kind: string) => factOf('lost', { to: 'A', message: `B>A ${kind} 1 #0` })
    expect(
      fold([lost('ping'), delivered(1), lost('ping'), lost('pong'), delivered(2, 'pong'), lost('ping')]).state
        .missedHeartbeats,
    ).toEqual({ A: 2, B: 0 })
  })

  test('measures lag against the most advanced node', () => {
    const { state } = fold([
      factOf('stored', { disk: { x: 1 } }),
      factOf('stored', { node: 'B', disk: { x: 1, y: 1, z: 1 } }),
    ])
    expect(replicationLag(state, NODES)).toEqual({ A: 2, B: 0 })
  })
})

describe('metricsOf', () => {
  function seriesOf(...facts: Fact[]) {
    const state = createMetricsState(NODES)
    for (const fact of facts) foldMetrics(state, fact, mission)
    return metricsOf(state, mission)
  }

  test('keeps the latency of a served request for a minute, and never that of a refusal', () => {
    const { latencyMs } = seriesOf(
      served(1, { tookMs: 1_000 }),
      served(2, { atMs: 60_000, tookMs: 9_000, reply: { kind: 'no' } }),
    )
    expect(latencyMs['100']?.slice(-2)).toEqual([1_000, null])
  })

  test("gives each bucket its queue's peak", () => {
    expect(
      seriesOf(requested(), factOf('expired', { request: 'r', atMs: 10_000 }), factOf('timer', { atMs: 15_000 })).queue[
        'A'
      ],
    ).toEqual([1, 1, 1, 0])
  })
})

describe('trackClocks', () => {
  const clocks = trackClocks(NODES, [5, 70])
  clocks.add(factOf('clock-changed', { node: 'B', atMs: 1_000, offsetMs: 270, driftPpm: 100_000 }))

  test('applies a jump from its time on, and the drift after it', () => {
    expect([999, 1_000, 2_000].map(ms => clocks.offsetMs('B', ms))).toEqual([70, 270, 370])
  })

  test('does not attribute the initial offset to a fault', () => {
    expect(NODES.map(node => clocks.faultOffsetMs(node, 1_000))).toEqual([0, 200])
  })
})
