import { describe, expect, test } from 'vitest'
import { createClusterObserver } from '#client/model/cluster/observer.ts'
import type { SceneOptions } from '#client/model/cluster/observer.ts'
import { describeFaultStats } from '#client/model/cluster/fault-effects.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { scenarios } from '#shared/missions/index.ts'

const election = scenarios['election'] as Mission
const ids = ['A', 'B', 'C', 'D', 'E']
const badges: Badge[] = ids.map(() => ({ fill: 'empty', isLeader: false, tab: 'T1', summary: 'follows' }))
const look: SceneOptions = {}

function round(seed: number, chaos: 'default' | 'monkey', rules = 'good'): Fact[] {
  const facts: Fact[] = []
  playRound(election, { seed, nodes: 5, durationMs: 300_000, rules, chaos }, fact => facts.push(fact))
  return facts
}

/** Reference implementation that scans all facts. */
function dumb(facts: readonly Fact[], nowMs: number) {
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
function dumbLegs(
  facts: readonly Fact[],
): { copy: string; where: 'flies' | 'near' | 'far'; fromMs: number; toMs: number }[] {
  return facts.flatMap(sent =>
    sent.kind !== 'sent'
      ? []
      : sent.arrivals.flatMap((ms, index) => {
          const copy = `${sent.n}.${index}`
          const own = facts.filter(
            fact =>
              (fact.kind === 'held' || fact.kind === 'released' || fact.kind === 'lost') &&
              fact.before[0] === sent.n &&
              fact.copy === index,
          )
          const legs: ReturnType<typeof dumbLegs> = [{ copy, where: 'flies', fromMs: sent.atMs, toMs: sent.atMs + ms }]
          for (const fact of own) {
            const last = legs[legs.length - 1]
            if (last === undefined) break
            if (fact.kind === 'held') {
              if (fact.why === 'rate') legs.pop()
              legs.push({ copy, where: fact.why === 'rate' ? 'near' : 'far', fromMs: fact.atMs, toMs: Infinity })
            } else if (fact.kind === 'released') {
              last.toMs = fact.atMs
              if (last.where === 'near')
                legs.push({ copy, where: 'flies', fromMs: fact.atMs, toMs: fact.atMs + fact.inMs })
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
  const seeds = [1, 2, 3, 5, 34, 48]
  test.each(seeds)('matches a naive scan of the facts at any time, seeking backwards: seed %i', seed => {
    const facts = round(seed, 'monkey')
    const legs = dumbLegs(facts)
    const seen = createClusterObserver(ids, election)
    seen.add(facts)
    for (let nowMs = 299_900; nowMs > 0; nowMs -= 1_370) {
      const expected = dumb(facts, nowMs)
      const scene = seen.sceneAt(nowMs, badges, look)
      expect(scene.nodes.map(node => node.state)).toEqual(expected.states)
      expect(
        seen
          .faultsAt(nowMs)
          .map(fault => fault.id)
          .toSorted(),
      ).toEqual(expected.faults)
      const shown = scene.packets.filter(
        packet => packet.fate !== 'lost' && packet.departMs <= nowMs && packet.arriveMs >= nowMs,
      )
      expect(shown.map(packet => `${packet.key.split('/')[0]} ${packet.heldAt ?? 'flies'}`).toSorted()).toEqual(
        legs
          .filter(leg => leg.fromMs <= nowMs && leg.toMs >= nowMs)
          .map(leg => `${leg.copy} ${leg.where}`)
          .toSorted(),
      )
    }
  })

  test('the test seeds hold messages at both ends of a link', () => {
    expect(new Set(seeds.flatMap(seed => dumbLegs(round(seed, 'monkey')).map(leg => leg.where)))).toEqual(
      new Set(['flies', 'near', 'far']),
    )
  })

  test('gives the same scenes for facts added at once or one by one', () => {
    const facts = round(4, 'monkey')
    const once = createClusterObserver(ids, election)
    const piecewise = createClusterObserver(ids, election)
    once.add(facts)
    for (const fact of facts) piecewise.add([fact])
    for (const nowMs of [0, 61_000, 131_000, 195_000])
      expect(piecewise.sceneAt(nowMs, badges, look)).toEqual(once.sceneAt(nowMs, badges, look))
    expect(piecewise.violations).toEqual(once.violations)
  })

  test('discards only packets older than the retention time', () => {
    const facts = round(3, 'default')
    const all = createClusterObserver(ids, election)
    const short = createClusterObserver(ids, election, 20_000)
    all.add(facts)
    for (const fact of facts) short.add([fact])
    const endMs = facts[facts.length - 1]?.atMs ?? 0
    const firstMs = facts.find(fact => fact.kind === 'sent')?.atMs ?? 0
    expect(all.sceneAt(firstMs, badges, look).packets.length).toBeGreaterThan(0)
    expect(short.sceneAt(firstMs, badges, look).packets).toEqual([])
    for (let nowMs = endMs - 20_000; nowMs <= endMs; nowMs += 500)
      expect(short.sceneAt(nowMs, badges, look).packets).toEqual(all.sceneAt(nowMs, badges, look).packets)
    expect(short.faultsAt(61_000)).toEqual(all.faultsAt(61_000))
  })

  test('animates a partition between its two sides and labels when it heals', () => {
    const facts = round(3, 'default')
    const seen = createClusterObserver(ids, election)
    seen.add(facts)
    const started = facts.find(fact => fact.kind === 'fault-started')
    const side = started?.kind === 'fault-started' ? (started.params as { side: string[] }).side : []
    expect(seen.sceneAt(46_999, badges, look).partitions).toEqual([])
    const open = seen.sceneAt(48_000, badges, look).partitions[0]
    expect(open?.sides.map(ids => ids.join()).toSorted()).toEqual(
      [side.join(), ids.filter(id => !side.includes(id)).join()].toSorted(),
    )
    expect(open).toMatchObject({ oneWay: false, progress: 1, label: 'cut since 00:47', sublabel: 'heals in 0:39' })
    expect(seen.sceneAt(47_090, badges, look).partitions[0]?.progress).toBeCloseTo(0.25)
    expect(seen.sceneAt(47_000, badges, { isPaused: true }).partitions[0]?.progress).toBe(1)
    expect(seen.sceneAt(87_090, badges, look).partitions[0]?.progress).toBeCloseTo(0.75)
    expect(seen.sceneAt(87_360, badges, look).partitions).toEqual([])
  })

  test('labels nodes with names, notes and crash state', () => {
    const seen = createClusterObserver(ids, election)
    const base = { atMs: 1_000, before: [], because: [] }
    seen.add([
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
    const named: SceneOptions = {
      nameOf: seat => (seat === 2 ? null : `Student ${seat}`),
      students: seat => seat !== 2,
      selected: 'A',
      note: seat => (seat === 0 ? 'clock +1.0 s' : null),
    }
    const { nodes } = seen.sceneAt(3_500, badges, named)
    expect(nodes[0]).toMatchObject({
      selected: true,
      shape: 'circle',
      labelLines: ['Student 0', 'follows, clock +1.0 s'],
    })
    expect(nodes[1]).toMatchObject({ state: 'crashed', labelLines: ['Student 1', 'crashed, back in 6 s'] })
    // A power failure differs from a crash: unsynced writes are lost.
    const cut = createClusterObserver(ids, election)
    cut.add([{ ...base, n: 0, kind: 'crashed', node: 'B', lostWrite: true }])
    expect(cut.nodesAt(2_000, badges, look)[1]).toMatchObject({ state: 'crashed', labelLines: ['lost power'] })
    expect(nodes[2]).toMatchObject({ shape: 'square', labelLines: ['bot', 'follows'] })
    const short = seen.sceneAt(3_500, badges, { ...named, isCompact: true }).nodes.map(node => node.labelLines)
    expect(short.slice(0, 3)).toEqual([['Student 0'], ['crashed, back in 6 s'], ['bot']])
  })
})

describe('link fault statistics', () => {
  const body = { kind: 'beat', term: 1, beat: 1 }
  const start = (n: number, type: string, params: object, links: [string, string][]): Fact => ({
    n,
    atMs: n,
    before: [],
    because: [],
    kind: 'fault-started',
    node: null,
    fault: `f${n}`,
    type,
    params: params as never,
    endsAtMs: null,
    nodes: [],
    links,
  })
  const sent = (n: number, arrivals: number[], because: number[] = []): Fact => ({
    n,
    atMs: n,
    before: [],
    because,
    kind: 'sent',
    node: 'A',
    message: `m${n}`,
    to: 'B',
    body,
    arrivals,
  })
  const lost = (n: number, of: number, because: number[], reason: 'loss' | 'cut'): Fact => ({
    n,
    atMs: n,
    before: [of],
    because,
    kind: 'lost',
    node: null,
    message: `m${of}`,
    from: 'A',
    to: 'B',
    copy: 0,
    reason,
  })
  const ended = (n: number, of: number, type: string): Fact => ({
    n,
    atMs: n,
    before: [],
    because: [of],
    kind: 'fault-ended',
    node: null,
    fault: `f${of}`,
    type,
    healed: true,
  })
  const statsText = (...facts: Fact[]) => {
    const seen = createClusterObserver(ids, election)
    seen.add(facts)
    const fault = seen.faults[0]
    return fault === undefined ? null : describeFaultStats(fault, seen.statsOf(fault))
  }
  const between = { from: ['A'], to: ['B'] }
  test("counts the fault's own losses against the messages sent over its links", () => {
    expect(statsText(start(0, 'loss', { ...between, share: 20 }, [['A', 'B']]))).toBeNull()
    expect(
      statsText(
        start(0, 'loss', { ...between, share: 20 }, [['A', 'B']]),
        sent(1, []),
        lost(2, 1, [0], 'loss'),
        sent(3, [900]),
        sent(4, []),
        lost(5, 4, [99], 'loss'),
      ),
    ).toBe('1 of 3 lost')
    expect(statsText(start(0, 'loss', { from: ['B'], to: ['A'], share: 20 }, [['B', 'A']]), sent(1, [900]))).toBeNull()
  })
  test('ignores messages sent after the fault ends', () =>
    expect(
      statsText(
        start(0, 'loss', { ...between, share: 20 }, [['A', 'B']]),
        sent(1, [900]),
        ended(2, 0, 'loss'),
        sent(3, [900]),
      ),
    ).toBe('0 of 1 lost'))
  test("counts a partition's losses, including messages in flight", () =>
    expect(
      statsText(
        sent(0, [900]),
        start(1, 'partition', { side: ['A'] }, [
          ['A', 'B'],
          ['B', 'A'],
        ]),
        sent(2, []),
        lost(3, 2, [1], 'cut'),
        lost(4, 0, [1], 'cut'),
      ),
    ).toBe('2 lost'))
  test('reports duplicates and mean latency', () => {
    expect(
      statsText(
        start(0, 'duplicate', { ...between, share: 30 }, [['A', 'B']]),
        sent(1, [900, 800], [0]),
        sent(2, [900]),
      ),
    ).toBe('1 of 2 doubled')
    expect(
      statsText(
        start(0, 'latency', { ...between, extraMs: 2_500, share: 100, shape: 'constant' }, [['A', 'B']]),
        sent(1, [5_000]),
        sent(2, [4_200]),
      ),
    ).toBe('got 4.6 s one way')
  })
  test('reports nothing for a crash', () =>
    expect(statsText({ ...start(0, 'crash', { nodes: ['A'] }, []) }, sent(1, [900]))).toBeNull())
})

describe('one-way partitions', () => {
  const cutsOf = (from: string[], to: string[]) => {
    const seen = createClusterObserver(ids, election)
    const links = from.flatMap(a => to.filter(b => b !== a).map((b): [string, string] => [a, b]))
    seen.add([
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
    return seen
      .sceneAt(1_000, badges, look)
      .partitions.map(cut => `${cut.sides[0].join('')}${cut.oneWay ? '>' : '|'}${cut.sides[1].join('')}`)
  }
  test('draws two groups as one partition', () => expect(cutsOf(['A', 'B'], ['C'])).toEqual(['AB>C']))
  test('draws a node that hears nobody as one partition', () => expect(cutsOf(ids, ['C'])).toEqual(['ABDE>C']))
  test('splits overlapping groups into partitions that cover each direction once', () => {
    const covered = cutsOf(['A', 'B'], ['A', 'C']).flatMap(cut => {
      const [left = '', right = ''] = cut.split('>')
      return [...left].flatMap(a => [...right].map(b => a + b))
    })
    expect(covered.toSorted()).toEqual(['AC', 'BA', 'BC'])
  })
})
