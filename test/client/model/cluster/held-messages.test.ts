// Tests how held-back messages and intermittent faults appear on the stage and on fault chips.

import { describe, expect, test } from 'vitest'
import { createClusterObserver } from '#client/model/cluster/observer.ts'
import { describeFaultState } from '#client/model/cluster/fault-state.ts'
import { layOutScene } from '#client/phaser/layout.ts'
import { linkEffectOf } from '#shared/faults/effects.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { offsetAt } from '#shared/sim/engine/clock.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { createSettings } from '#shared/recording/header.ts'
import { faults } from '#shared/faults/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const election = missions['election'] as Mission
const ids = ['A', 'B', 'C', 'D', 'E']
const base = { before: [], because: [] }
const body = { kind: 'heartbeat', term: 1, seq: 1 }
const sent = (n: number, atMs: number, arrivals: number[]): Fact => ({
  ...base,
  n,
  atMs,
  kind: 'sent',
  node: 'A',
  message: `m${n}`,
  to: 'B',
  body,
  arrivals,
})
const held = (
  n: number,
  atMs: number,
  sentFact: number,
  why: 'hold' | 'rate' | 'overtaken',
  because: number[] = [],
): Fact => ({
  n,
  atMs,
  before: [sentFact],
  because,
  kind: 'held',
  node: null,
  message: `m${sentFact}`,
  from: 'A',
  to: 'B',
  copy: 0,
  why,
})
const released = (n: number, atMs: number, sentFact: number, inMs: number): Fact => ({
  ...base,
  n,
  atMs,
  before: [sentFact],
  kind: 'released',
  node: null,
  message: `m${sentFact}`,
  from: 'A',
  to: 'B',
  copy: 0,
  inMs,
})
const lost = (
  n: number,
  atMs: number,
  sentFact: number,
  reason: 'cut' | 'rate' | 'corrupted' | 'crashed',
  because: number[] = [],
): Fact => ({
  n,
  atMs,
  before: [sentFact],
  because,
  kind: 'lost',
  node: null,
  message: `m${sentFact}`,
  from: 'A',
  to: 'B',
  copy: 0,
  reason,
})
const started = (n: number, type: string, params: object, links: [string, string][], nodes: string[] = []): Fact => ({
  ...base,
  n,
  atMs: 0,
  kind: 'fault-started',
  node: null,
  fault: `f${n}`,
  type,
  params: params as never,
  endsAtMs: null,
  nodes,
  links,
})

const observe = (...facts: Fact[]) => {
  const observer = createClusterObserver(ids, election)
  observer.add(facts)
  return observer
}
/** Returns where the single packet is at each time: `fly`, `near`, `far` or `gone`. */
const packetPlaces = (facts: Fact[], ...times: number[]): string[] => {
  const observer = observe(...facts)
  return times.map(nowMs => {
    const all = observer
      .sceneAt(nowMs, [], {})
      .packets.filter(packet => packet.departMs <= nowMs && packet.arriveMs > nowMs)
    expect(all.length).toBeLessThanOrEqual(1)
    return all[0] === undefined ? 'gone' : (all[0].heldAt ?? 'fly')
  })
}

test('a message is not shown as lost before the fault that drops it has begun', () => {
  const partition = { ...started(1, 'partition', { side: ['A'] }, [['A', 'B']]), atMs: 1_800 }
  const observer = observe(sent(0, 1_000, [1_000]), partition, lost(2, 2_000, 0, 'cut', [1]))
  expect(observer.sceneAt(1_500, [], {}).packets.map(packet => packet.endFractionMin)).toEqual([0.8])
})

test('a message to a crashed node is lost at that node, and stays in the scene so that its end is seen', () => {
  const observer = observe(sent(0, 1_000, [900]), lost(1, 1_900, 0, 'crashed'))
  expect(observer.sceneAt(2_400, [], {}).packets).toMatchObject([{ fate: 'lost', endFraction: 0.97 }])
})

test('the legend names a kind of message from its first flight until ten seconds after its last', () => {
  const observer = observe(sent(0, 1_500, [1_000]))
  const labelsAt = (nowMs: number) => observer.sceneAt(nowMs, [], {}).packetKinds.map(({ label }) => label)
  expect([1_200, 1_500, 12_000, 15_000].map(labelsAt)).toEqual([[], ['heartbeat'], ['heartbeat'], []])
})

test('kinds of message that have the same shape get different variants', () => {
  const observer = createClusterObserver(ids, missions['paxos'] as Mission)
  observer.add(['promise', 'accept', 'accepted'].map((kind, n) => ({ ...sent(n, 0, [500]), body: { kind } })))
  expect(observer.sceneAt(100, [], {}).packetKinds).toMatchObject([
    { family: 'answer', variant: 0 },
    { family: 'order', variant: 0 },
    { family: 'answer', variant: 1 },
  ])
})

describe('held message', () => {
  test('waits at the receiver during a hold and arrives on release', () => {
    expect(
      packetPlaces(
        [sent(0, 1_000, [500]), held(1, 1_500, 0, 'hold'), released(2, 9_000, 0, 0)],
        999,
        1_200,
        1_500,
        8_999,
        9_000,
      ),
    ).toEqual(['gone', 'fly', 'far', 'far', 'gone'])
  })
  test('waits at the sender under a rate limit, then travels', () => {
    expect(
      packetPlaces(
        [sent(0, 1_000, [500]), held(1, 1_000, 0, 'rate'), released(2, 4_000, 0, 500)],
        1_000,
        1_400,
        3_999,
        4_100,
        4_500,
      ),
    ).toEqual(['near', 'near', 'near', 'fly', 'gone'])
  })
  test('waits indefinitely if it is never released', () => {
    expect(packetPlaces([sent(0, 1_000, [500]), held(1, 1_500, 0, 'overtaken')], 1_400, 250_000)).toEqual([
      'fly',
      'far',
    ])
  })
  test('continues to wait when it is released and held again at once', () => {
    expect(
      packetPlaces(
        [
          sent(0, 0, [500]),
          held(1, 500, 0, 'hold'),
          released(2, 2_000, 0, 0),
          held(3, 2_000, 0, 'overtaken'),
          released(4, 3_000, 0, 0),
        ],
        1_999,
        2_000,
        2_999,
        3_000,
      ),
    ).toEqual(['far', 'far', 'far', 'gone'])
  })
  test('counts as arrived only after its release', () => {
    const observer = observe(
      { ...base, n: 0, atMs: 0, kind: 'paused', node: 'B' },
      sent(1, 0, [500]),
      held(2, 500, 1, 'hold'),
      released(3, 2_000, 1, 0),
    )
    expect([1_000, 2_500].map(nowMs => observer.nodesAt(nowMs, [], {})[1]?.labelLines)).toEqual([
      ['paused'],
      ['paused, 1 message waits'],
    ])
  })
  test("is dropped at the sender when the rate limit's queue is full", () => {
    for (const facts of [
      [sent(0, 0, [500]), held(1, 0, 0, 'rate'), lost(2, 3_000, 0, 'rate')],
      [sent(0, 3_000, [500]), lost(1, 3_000, 0, 'rate')],
    ]) {
      const last = observe(...facts)
        .sceneAt(3_400, [], {})
        .packets.filter(packet => packet.fate === 'lost')
      expect(last).toMatchObject([{ heldAt: 'near', departMs: 3_000 }])
      expect(packetPlaces(facts, 3_100, 5_000)).toEqual(['near', 'gone'])
    }
  })
  test('travels almost the whole link if corrupted, and the default share if lost', () => {
    const fateOf = (reason: 'cut' | 'corrupted') =>
      observe(sent(0, 0, [900]), lost(1, 900, 0, reason)).sceneAt(100, [], {}).packets[0]
    expect(fateOf('corrupted')).toMatchObject({ fate: 'lost', endFraction: 0.97 })
    expect(fateOf('cut')?.endFraction).toBeUndefined()
  })
})

describe('the state of a fault', () => {
  test("shows an intermittent fault's state at any time", () => {
    const phaseChange: Fact = {
      ...base,
      n: 1,
      atMs: 5_000,
      kind: 'fault-toggled',
      node: null,
      fault: 'f0',
      type: 'flapping',
      params: { side: ['A'], everyMs: 5_000 },
      phase: 1,
      nodes: [],
      links: [],
    }
    const links = ids.slice(1).flatMap((id): [string, string][] => [
      ['A', id],
      [id, 'A'],
    ])
    const observer = observe(started(0, 'flapping', { side: ['A'], everyMs: 5_000 }, links), phaseChange)
    const fault = observer.faults[0]
    expect([4_999, 5_000].map(nowMs => fault && describeFaultState(fault, nowMs, () => 0))).toEqual([
      'blocked now',
      'open now',
    ])
    expect([1_000, 4_999, 5_400].map(nowMs => observer.sceneAt(nowMs, [], {}).partitions.length)).toEqual([1, 1, 0])
    expect(observer.partitionSpans).toMatchObject([{ fromMs: 0, toMs: 5_000 }])
  })
  test('marks and labels a node while it is slow', () => {
    const observer = observe(started(0, 'slow-node', { nodes: ['B'], workMs: 3_000 }, [], ['B']), {
      ...base,
      n: 1,
      atMs: 9_000,
      kind: 'fault-ended',
      node: null,
      fault: 'f0',
      type: 'slow-node',
      healed: true,
    })
    expect([8_999, 9_000].map(nowMs => observer.nodesAt(nowMs, [], {})[1])).toMatchObject([
      { slow: true, labelLines: ['slow: 3 s per event'] },
      { slow: false, labelLines: [] },
    ])
  })
})

describe('clock offsets', () => {
  test('match the simulation at every second under bumps, drift and a reset', () => {
    // A variant of the mission that allows clock faults.
    const mission: Mission = { ...election, faults: { ...election.faults, allowsClockFaults: true } }
    const settings = createSettings(
      mission,
      7,
      5,
      120_000,
      'L2',
      ids.map(() => 'bot' as const),
    )
    const facts: Fact[] = []
    const truth: number[][] = []
    const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, 7, settings)
    sim.submit({
      kind: 'fault',
      atMs: 10_000,
      id: 'f1',
      type: 'clock-bump',
      params: { nodes: ['A', 'C'], byMs: 10_000 },
      durationMs: 20_000,
    })
    sim.submit({
      kind: 'fault',
      atMs: 15_000,
      id: 'f2',
      type: 'clock-drift',
      params: { nodes: ['C'], msPerSecond: -50 },
      durationMs: 30_000,
    })
    for (let nowMs = 15_500; nowMs < 80_000; nowMs += 1_000) {
      if (nowMs === 70_500) sim.submit({ kind: 'set-clocks', atMs: nowMs })
      sim.runUntil(nowMs)
      truth.push(sim.world.nodes.map(node => offsetAt(node.clock, nowMs)))
    }
    const observer = createClusterObserver(ids, mission, Infinity, settings.clockOffsetsMs)
    observer.add(facts)
    const all = truth.map((_, index) => ids.map(id => observer.offsetMs(id, 15_500 + index * 1_000)))
    expect(all).toEqual(truth)
    expect(new Set(truth.map(row => row[2])).size).toBeGreaterThan(20)
    expect([9_999, 10_000, 60_000, 79_000].map(nowMs => observer.skewMs('A', nowMs))).toEqual([0, 10_000, 10_000, 0])
    expect(observer.skewMs('B', 60_000)).toBe(0)
    const bump = observer.faults[0]
    expect(bump && describeFaultState(bump, 12_000, observer.skewMs)).toBe('A skewed by +10.0 s, C skewed by +10.0 s')
  })
})

describe('partial partitions', () => {
  const size = { width: 800, height: 500 }
  const linksOf = (type: string, params: object): [string, string][] =>
    ids.flatMap(from =>
      ids
        .filter(
          to => to !== from && linkEffectOf({ type, params: params as never }, from, to, { ids, phase: 0 }) !== null,
        )
        .map((to): [string, string] => [from, to]),
    )
  test('a ring has one partition line in the middle of each blocked link and none elsewhere', () => {
    const links = linksOf('ring', {})
    const scene = observe(started(0, 'ring', {}, links)).sceneAt(1_000, [], {})
    const { positions: spots, partitionLines } = layOutScene(scene, size)
    const pairs = partitionLines.map(({ sides, line }) => ({
      name: sides.flat().toSorted().join(''),
      line,
    }))
    expect(pairs.map(pair => pair.name).toSorted()).toEqual(
      [...new Set(links.map(link => link.toSorted().join('')))].toSorted(),
    )
    for (const {
      name,
      line: [from, to],
    } of pairs) {
      const [a, b] = [...name].map(id => spots[id])
      if (a === undefined || b === undefined) throw new Error('no spot')
      expect((from.x + to.x) / 2).toBeCloseTo((a.x + b.x) / 2, 3)
      expect((from.y + to.y) / 2).toBeCloseTo((a.y + b.y) / 2, 3)
      expect(Math.hypot(to.x - from.x, to.y - from.y)).toBeLessThan(70)
    }
    expect(new Set(scene.partitions.map(({ faultId }) => faultId)).size).toBe(1)
  })
  test('a bridge is one partition between its sides', () => {
    const params = { bridge: 'A', side: ['B', 'C'] }
    const { partitions } = observe(started(0, 'bridge', params, linksOf('bridge', params))).sceneAt(1_000, [], {})
    expect(partitions.map(({ sides }) => sides.join(' | '))).toEqual(['B,C | D,E'])
  })
})
