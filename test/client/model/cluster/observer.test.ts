import { describe, expect, test } from 'vitest'
import { createClusterObserver } from '#client/model/cluster/observer.ts'
import type { SceneOptions } from '#client/model/cluster/observer.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { missions } from '#shared/missions/index.ts'
import { playTestRound } from '../../../shared/missions/test-rounds.ts'

const election = missions['election'] as Mission
const ids = ['A', 'B', 'C', 'D', 'E']
const badges: NodeBadge[] = ids.map(() => ({
  fill: 'empty',
  isLeader: false,
  label: 'T1',
  summary: { code: 'follower' },
}))
const options: SceneOptions = {}

function simulate(seed: number, chaos: 'default' | 'random', rules = 'good'): Fact[] {
  const facts: Fact[] = []
  playTestRound(election, { seed, nodes: 5, durationMs: 300_000, rules, chaos }, fact => facts.push(fact))
  return facts
}

/** Reference implementation that scans all facts. */
function naiveState(facts: readonly Fact[], nowMs: number) {
  const state = new Map<string, string>(ids.map(id => [id, 'ok']))
  const faults = new Set<string>()
  for (const fact of facts) {
    if (fact.atMs > nowMs) continue
    if (fact.kind === 'crashed') state.set(fact.node, 'crashed')
    if (fact.kind === 'paused') state.set(fact.node, 'paused')
    if (fact.kind === 'restarted' || fact.kind === 'resumed') state.set(fact.node, 'ok')
    if (fact.kind === 'fault-started') faults.add(fact.fault)
    if (fact.kind === 'fault-ended') faults.delete(fact.fault)
  }
  return { states: [...state.values()], faults: [...faults].toSorted() }
}

/** Reference implementation of each copy's legs, computed from its facts in order. Legs lost in flight are omitted. */
function naiveLegs(
  facts: readonly Fact[],
): { copyKey: string; where: 'flies' | 'near' | 'far'; fromMs: number; toMs: number }[] {
  return facts.flatMap(sent =>
    sent.kind !== 'sent'
      ? []
      : sent.arrivals.flatMap((ms, index) => {
          const copyKey = `${sent.n}.${index}`
          const own = facts.filter(
            fact =>
              (fact.kind === 'held' || fact.kind === 'released' || fact.kind === 'lost') &&
              fact.before[0] === sent.n &&
              fact.copy === index,
          )
          const legs: ReturnType<typeof naiveLegs> = [
            { copyKey, where: 'flies', fromMs: sent.atMs, toMs: sent.atMs + ms },
          ]
          for (const fact of own) {
            const last = legs[legs.length - 1]
            if (last === undefined) break
            if (fact.kind === 'held') {
              if (fact.why === 'rate') legs.pop()
              legs.push({ copyKey, where: fact.why === 'rate' ? 'near' : 'far', fromMs: fact.atMs, toMs: Infinity })
            } else if (fact.kind === 'released') {
              last.toMs = fact.atMs
              if (last.where === 'near')
                legs.push({ copyKey, where: 'flies', fromMs: fact.atMs, toMs: fact.atMs + fact.inMs })
            } else if (fact.kind === 'lost' && fact.reason !== 'overflow' && fact.atMs <= last.toMs) {
              if (last.where === 'flies') legs.pop()
              else last.toMs = fact.atMs
            }
          }
          return legs
        }),
  )
}

describe('ClusterObserver', () => {
  const seeds = [1, 2, 3, 5, 19, 34, 48]
  test.each(seeds)(
    'matches a naive scan of the facts at any time, seeking backwards: seed %i',
    { tags: 'slow' },
    seed => {
      const facts = simulate(seed, 'random')
      const legs = naiveLegs(facts)
      const observer = createClusterObserver(ids, election)
      observer.add(facts)
      for (let nowMs = 299_900; nowMs > 0; nowMs -= 1_370) {
        const expected = naiveState(facts, nowMs)
        const scene = observer.sceneAt(nowMs, badges, options)
        expect(scene.nodes.map(node => node.state)).toEqual(expected.states)
        expect(
          observer
            .faultsAt(nowMs)
            .map(fault => fault.id)
            .toSorted(),
        ).toEqual(expected.faults)
        const visible = scene.packets.filter(
          packet => packet.fate !== 'lost' && packet.departMs <= nowMs && packet.arriveMs >= nowMs,
        )
        expect(visible.map(packet => `${packet.key.split('/')[0]} ${packet.heldAt ?? 'flies'}`).toSorted()).toEqual(
          legs
            .filter(leg => leg.fromMs <= nowMs && leg.toMs >= nowMs)
            .map(leg => `${leg.copyKey} ${leg.where}`)
            .toSorted(),
        )
      }
    },
  )

  test('the test seeds hold messages at both ends of a link', () => {
    expect(new Set(seeds.flatMap(seed => naiveLegs(simulate(seed, 'random')).map(leg => leg.where)))).toEqual(
      new Set(['flies', 'near', 'far']),
    )
  })

  test('gives the same scenes for facts added at once or one by one', () => {
    const facts = simulate(4, 'random')
    const once = createClusterObserver(ids, election)
    const piecewise = createClusterObserver(ids, election)
    once.add(facts)
    for (const fact of facts) piecewise.add([fact])
    for (const nowMs of [0, 61_000, 131_000, 195_000])
      expect(piecewise.sceneAt(nowMs, badges, options)).toEqual(once.sceneAt(nowMs, badges, options))
    expect(piecewise.violations).toEqual(once.violations)
  })

  test('discards only packets older than the retention time', () => {
    const facts = simulate(3, 'default')
    const all = createClusterObserver(ids, election)
    const short = createClusterObserver(ids, election, 20_000)
    all.add(facts)
    for (const fact of facts) short.add([fact])
    const endMs = facts[facts.length - 1]?.atMs ?? 0
    const firstMs = facts.find(fact => fact.kind === 'sent')?.atMs ?? 0
    expect(all.sceneAt(firstMs, badges, options).packets.length).toBeGreaterThan(0)
    expect(short.sceneAt(firstMs, badges, options).packets).toEqual([])
    for (let nowMs = endMs - 20_000; nowMs <= endMs; nowMs += 500)
      expect(short.sceneAt(nowMs, badges, options).packets).toEqual(all.sceneAt(nowMs, badges, options).packets)
    expect(short.faultsAt(61_000)).toEqual(all.faultsAt(61_000))
  })

  test('animates a partition between its two sides and labels when it heals', () => {
    const facts = simulate(3, 'default')
    const observer = createClusterObserver(ids, election)
    observer.add(facts)
    const started = facts.find(fact => fact.kind === 'fault-started')
    const side = started?.kind === 'fault-started' ? (started.params as { side: string[] }).side : []
    expect(observer.sceneAt(46_999, badges, options).partitions).toEqual([])
    const open = observer.sceneAt(48_000, badges, options).partitions[0]
    expect(open?.sides.map(ids => ids.join()).toSorted()).toEqual(
      [side.join(), ids.filter(id => !side.includes(id)).join()].toSorted(),
    )
    expect(open).toMatchObject({
      oneWay: false,
      progress: 1,
      faultId: observer.sceneAt(48_000, badges, options).faults[0]!.id,
    })
    expect(observer.sceneAt(47_090, badges, options).partitions[0]?.progress).toBeCloseTo(0.25)
    expect(observer.sceneAt(47_000, badges, { isPaused: true }).partitions[0]?.progress).toBe(1)
    expect(observer.sceneAt(117_090, badges, options).partitions[0]?.progress).toBeCloseTo(0.75)
    expect(observer.sceneAt(117_360, badges, options).partitions).toEqual([])
  })

  test('labels nodes with names, notes and crash state', () => {
    const observer = createClusterObserver(ids, election)
    const base = { atMs: 1_000, before: [], because: [] }
    observer.add([
      {
        ...base,
        n: 0,
        kind: 'fault-started',
        node: null,
        fault: 'f1',
        type: 'crash',
        params: { nodes: ['B'] },
        endsAtMs: 9_000,
        nodes: ['B'],
        links: [],
      },
      { ...base, n: 1, kind: 'crashed', node: 'B', lostWrite: false },
    ])
    const labelOptions: SceneOptions = {
      nameOf: seat => (seat === 2 ? null : `Student ${seat}`),
      students: seat => seat !== 2,
      selected: 'A',
      note: seat => (seat === 0 ? 'clock +1.0 s' : null),
    }
    const { nodes } = observer.sceneAt(3_500, badges, labelOptions)
    expect(nodes[0]).toMatchObject({
      selected: true,
      shape: 'circle',
      labelLines: ['Student 0', 'follows, clock +1.0 s'],
    })
    expect(nodes[1]).toMatchObject({ state: 'crashed', labelLines: ['Student 1', 'crashed, back in 6 s'] })
    // A power failure differs from a crash: unsynced writes are lost.
    const partition = createClusterObserver(ids, election)
    partition.add([{ ...base, n: 0, kind: 'crashed', node: 'B', lostWrite: true }])
    expect(partition.nodesAt(2_000, badges, options)[1]).toMatchObject({ state: 'crashed', labelLines: ['lost power'] })
    expect(nodes[2]).toMatchObject({ shape: 'square', labelLines: ['bot', 'follows'] })
    partition.add([{ ...base, n: 1, kind: 'paused', node: 'C' } as Fact])
    expect(partition.nodesAt(2_000, badges, options)[2]?.labelLines).toEqual(['paused, follows'])
  })
})

describe('one-way partitions', () => {
  const describePartitions = (from: string[], to: string[]) => {
    const observer = createClusterObserver(ids, election)
    const links = from.flatMap(a => to.filter(b => b !== a).map((b): [string, string] => [a, b]))
    observer.add([
      {
        n: 0,
        atMs: 0,
        before: [],
        because: [],
        kind: 'fault-started',
        node: null,
        fault: 'f',
        type: 'one-way',
        params: { from, to },
        endsAtMs: null,
        nodes: [],
        links,
      },
    ])
    return observer
      .sceneAt(1_000, badges, options)
      .partitions.map(
        partition => `${partition.sides[0].join('')}${partition.oneWay ? '>' : '|'}${partition.sides[1].join('')}`,
      )
  }
  test('draws two groups as one partition', () => expect(describePartitions(['A', 'B'], ['C'])).toEqual(['AB>C']))
  test('draws a node that hears nobody as one partition', () =>
    expect(describePartitions(ids, ['C'])).toEqual(['ABDE>C']))
  test('splits overlapping groups into partitions that cover each direction once', () => {
    const covered = describePartitions(['A', 'B'], ['A', 'C']).flatMap(partition => {
      const [left = '', right = ''] = partition.split('>')
      return [...left].flatMap(a => [...right].map(b => a + b))
    })
    expect(covered.toSorted()).toEqual(['AC', 'BA', 'BC'])
  })
})
