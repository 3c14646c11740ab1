import { afterEach, describe, expect, test, vi } from 'vitest'
import { cockpit, PANELS_EVERY_MS } from '#client/model/cluster/cockpit.ts'
import type { Cockpit } from '#client/model/cluster/cockpit.ts'
import { safetyText, standingText } from '#client/model/cluster/standing-words.ts'
import { AHEAD_MS_MAX, cockpitClock } from '#client/model/cluster/cockpit-clock.ts'
import {
  asksWhoLeads,
  castOf,
  choicesFor,
  durationFor,
  durationsOf,
  paramsFor,
  presetsFor,
  usualValues,
  wordsOf,
} from '#client/model/faults/form.ts'
import { neverAllowed, previewOf } from '#client/model/faults/preview.ts'
import { readHash } from '#client/link/room/host-link.ts'
import { faults, registry } from '#shared/faults/index.ts'
import { inSpanish } from '#shared/faults/spanish.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fault, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { wrongDuration, wrongParams } from '#shared/sim/fault-check.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'

const election = scenarios['election'] as Scenario
const ids = ['A', 'B', 'C', 'D', 'E']
const badge: Badge = { fill: 'empty', pennant: false, tab: 'T0', words: 'follows' }
const leads: Badge = { fill: 'full', pennant: true, tab: 'T2', words: 'leads term 2' }

function round(seed: number, rules = 'good'): Fact[] {
  const facts: Fact[] = []
  playRound(election, { seed, nodes: 5, durationMs: 300_000, rules, chaos: 'default' }, fact => facts.push(fact))
  return facts
}
const snapshot = (facts: Fact[], clusters = 1) => ({
  round: 2,
  clusters: Array.from({ length: clusters }, (_, cluster) => ({
    cluster,
    name: `Cluster ${cluster}`,
    nodes: ids,
    seed: 1,
    chosen: {},
    clockOffsetsMs: [0, 0, 0, 0, 0],
    nowMs: 0,
    facts,
    badges: ids.map(() => badge),
    plans: [],
    marks: [],
  })),
})
const open: Cockpit[] = []
function opened(facts: Fact[] = [], clusters = 1): Cockpit {
  const made = cockpit(election, 'L2')
  open.push(made)
  made.snapshot(snapshot(facts, clusters), 0)
  return made
}
afterEach(() => {
  for (const one of open.splice(0)) one.close()
  vi.useRealTimers()
})

/** A round in which the misconception shows; seeds are tried in order, so it is always the same one. */
function brokenRound(): Fact[] {
  for (let seed = 1; seed < 60; seed++) {
    const facts = round(seed, 'eager')
    if (facts.some(fact => fact.kind === 'breached')) return facts
  }
  throw new Error('no seed below 60 breaks a claim')
}

describe('a cockpit', () => {
  test('is the same whether a round comes as one snapshot or in pieces', () => {
    const facts = brokenRound()
    const whole = opened(facts)
    const pieces = opened()
    for (let at = 0; at < facts.length; at += 7) {
      expect(
        pieces.facts({ cluster: 0, nowMs: facts[at]?.atMs ?? 0, facts: facts.slice(at, at + 7), badges: {} }, 0),
      ).toBe('taken')
    }
    expect(pieces.clusters[0]?.score()).toEqual(whole.clusters[0]?.score())
    expect(pieces.clusters[0]?.lamps(300_000)).toEqual(whole.clusters[0]?.lamps(300_000))
    expect(pieces.clusters[0]?.figures(300_000)).toEqual(whole.clusters[0]?.figures(300_000))
    expect(pieces.feed(50)).toEqual(whole.feed(50))
  })

  test('a gap is noticed and changes nothing; the same facts twice are taken once', () => {
    const facts = round(1)
    const made = opened(facts.slice(0, 50))
    const before = made.clusters[0]?.score()
    expect(made.facts({ cluster: 0, nowMs: 0, facts: facts.slice(51, 60), badges: {} }, 0)).toBe('gap')
    expect(
      made.facts({ cluster: 0, nowMs: 0, facts: [...facts.slice(50, 55), ...facts.slice(56, 60)], badges: {} }, 0),
    ).toBe('gap')
    expect(made.clusters[0]?.score()).toEqual(before)
    expect(made.facts({ cluster: 0, nowMs: 0, facts: facts.slice(40, 60), badges: {} }, 0)).toBe('taken')
    expect(made.facts({ cluster: 0, nowMs: 0, facts: facts.slice(60), badges: {} }, 0)).toBe('taken')
    expect(made.clusters[0]?.score()).toEqual(opened(facts).clusters[0]?.score())
    expect(made.facts({ cluster: 7, nowMs: 0, facts: [], badges: {} }, 0)).toBe('gap')
  })

  test("a breach lights its lamp, and the feed says it in the claim's own sentence", () => {
    const facts = brokenRound()
    const made = opened(facts)
    const breach = facts.find(fact => fact.kind === 'breached')
    if (breach?.kind !== 'breached') throw new Error('no breach')
    const lamp = made.clusters[0]?.lamps(300_000).find(one => one.claim === breach.claim)
    expect(lamp?.standing).toEqual({
      state: 'broken',
      times: facts.filter(one => one.kind === 'breached' && one.claim === breach.claim).length,
    })
    expect(made.feed(50).at(-1)).toMatchObject({
      claim: breach.claim,
      clusterName: 'Cluster 0',
      sentence: election.claims[breach.claim]?.sentence(breach.values),
    })
  })

  test('no lamp is lit and no safety shown before something tried a claim; then both are', () => {
    const told = (facts: Fact[]): { lamps: { [claim: string]: string }; safety: string } => {
      const cluster = opened(facts).clusters[0]!
      return {
        lamps: Object.fromEntries(cluster.lamps(60_000).map(one => [one.claim, standingText(one.standing, 60_000)])),
        safety: safetyText(cluster.score().safety),
      }
    }
    expect(told([])).toMatchObject({
      lamps: { 'one-vote': 'not tried', 'quorum-to-lead': 'not tried', 'leader-returns': 'due in 3:00' },
      safety: 'not tried',
    })
    const ended: Fact = { n: 0, atMs: 5, kind: 'ended', node: null, before: [], because: [] }
    expect(told([ended])).toMatchObject({ lamps: { 'leader-returns': 'not due yet' }, safety: 'not tried' })
    expect(told(round(1))).toMatchObject({
      lamps: { 'quorum-to-lead': expect.stringMatching(/^kept (once|twice|\d+ times)$/) as string },
      safety: '100',
    })
  })

  test('panels look again within a tenth of a second of a fact, and once for many', () => {
    vi.useFakeTimers()
    const made = opened()
    const facts = round(1)
    vi.advanceTimersByTime(PANELS_EVERY_MS)
    const before = made.version.value
    for (const fact of facts.slice(0, 40)) made.facts({ cluster: 0, nowMs: 0, facts: [fact], badges: {} }, 0)
    expect(made.version.value).toBe(before)
    vi.advanceTimersByTime(PANELS_EVERY_MS)
    expect(made.version.value).toBe(before + 1)
  })

  test('who leads it learns from the facts, whatever the badges say', () => {
    const made = opened()
    const beats: Fact[] = []
    const told: (readonly string[] | undefined)[] = []
    const due: (string | null)[][] = []
    for (const fact of round(3)) {
      made.facts({ cluster: 0, nowMs: fact.atMs, facts: [fact], badges: { B: leads } }, 0)
      if (fact.kind === 'sent' && fact.body.kind === 'beat') beats.push(fact)
      // The mission's plan cuts the leader off from 60 s on: until then there is one.
      if (fact.atMs >= 60_000) continue
      told.push(made.clusters[0]?.leaders())
      due.push(beats.slice(0, 1).map(({ node }) => node))
    }
    expect(told).toEqual(due)
    expect(new Set(beats.map(({ node }) => node)).size).toBeGreaterThan(1)
    expect(made.clusters[0]?.leaders()[0]).toBe(beats.at(-1)?.node)
  })

  test('badges change by node, and only then is there a new list', () => {
    const made = opened()
    const first = made.clusters[0]?.badges
    made.facts({ cluster: 0, nowMs: 1, facts: [], badges: {} }, 0)
    expect(made.clusters[0]?.badges).toBe(first)
    made.facts({ cluster: 0, nowMs: 1, facts: [], badges: { D: leads } }, 0)
    expect(made.clusters[0]?.badges.map(one => one.pennant)).toEqual([false, false, false, true, false])
  })

  test('the plans of a cluster are those last told, and another cluster keeps its own', () => {
    const made = opened([], 2)
    const plan = { name: 'p7', fromMs: 5_000, steps: [{ do: 'halt', atMs: 1 }], seed: null } as const
    made.plans({ cluster: 1, plans: [plan] })
    expect(made.clusters.map(({ plans }) => plans)).toEqual([[], [plan]])
    made.plans({ cluster: 1, plans: [] })
    expect(made.clusters.map(({ plans }) => plans)).toEqual([[], []])
  })

  test('the marked moments of a cluster are those last told', () => {
    const made = opened([], 2)
    made.marks({ cluster: 1, marks: [4_000, 9_000] })
    expect(made.clusters.map(({ marks }) => marks)).toEqual([[], [4_000, 9_000]])
  })

  test('the feed of many clusters is newest first and no longer than asked', () => {
    const feed = opened(brokenRound(), 3).feed(4)
    expect(feed.length).toBeLessThanOrEqual(4)
    expect(feed.map(item => item.atMs)).toEqual(feed.map(item => item.atMs).toSorted((a, b) => b - a))
  })
})

describe("the cockpit's clock", () => {
  test('stands until it runs, then runs at its speed', () => {
    const clock = cockpitClock(1_000, 0)
    expect(clock.at(500)).toBe(1_000)
    clock.runs(2, 500)
    expect(clock.at(600)).toBe(1_200)
  })
  test('never goes back for jitter, but follows a real jump', () => {
    const clock = cockpitClock(0, 0)
    clock.runs(1, 0)
    expect(clock.at(500)).toBe(500)
    clock.heard(480, 500)
    expect(clock.at(510)).toBe(500)
    expect(clock.at(540)).toBe(520)
    clock.heard(100_000, 600)
    expect(clock.at(600)).toBe(100_000)
    clock.heard(20, 700)
    expect(clock.at(700)).toBe(20)
  })
  test('waits when the room falls silent', () => {
    const clock = cockpitClock(0, 0)
    clock.runs(1, 0)
    expect(clock.at(60_000)).toBe(AHEAD_MS_MAX)
  })
  test('shows exactly what the room said once the world stands', () => {
    const clock = cockpitClock(0, 0)
    clock.runs(4, 0)
    clock.at(1_000)
    clock.runs(0, 1_000)
    clock.heard(3_960, 1_010)
    expect(clock.at(5_000)).toBe(3_960)
  })
  test('a pause of the world does not count as silence', () => {
    const clock = cockpitClock(0, 0)
    clock.runs(1, 0)
    clock.runs(0, 100)
    clock.runs(1, 90_000)
    expect(clock.at(90_100)).toBe(200)
  })
})

describe('the form of every fault', () => {
  const all = Object.entries(registry)
  const named = (type: string): Fault => {
    const fault = registry[type]
    if (fault === undefined) throw new Error(`no fault ${type}`)
    return fault
  }
  /** Missions that allow everything: what is refused then is refused by physics. */
  const open: Scenario = { ...election, bentClocks: true, garble: message => message }
  const sizes = (fault: Fault): number[] => [3, 5, 7].filter(size => fault !== faults.ring || size >= 4)

  test.each(all)(
    '%s: as it first stands, and with every preset, the simulation takes it, for any size of cluster and any leader',
    (_type, fault: Fault) => {
      for (const size of sizes(fault))
        for (const leader of ['A', 'C'])
          for (let drawn = 0; drawn < 20; drawn++) {
            const nodes = 'ABCDEFG'.slice(0, size).split('')
            for (const values of [usualValues(fault), ...fault.presets.map(preset => preset.params)]) {
              const params = paramsFor(fault, values, castOf(nodes, leader, drawn))
              expect(wrongParams(fault, params, nodes)).toBeNull()
              expect(previewOf(fault, params, nodes, open).refusal).toBeNull()
            }
          }
    },
  )
  test.each(all)(
    '%s: every duration offered is allowed, its usual one and those of its presets too',
    (_type, fault: Fault) => {
      for (const ms of durationsOf(fault)) expect(wrongDuration(fault, ms)).toBeNull()
      for (const wanted of [5_000, 45_000, 900_000, null])
        expect(wrongDuration(fault, durationFor(fault, wanted))).toBeNull()
      for (const ms of [fault.durationMsUsual, ...fault.presets.flatMap(preset => preset.durationMs ?? [])])
        expect(durationFor(fault, ms)).toBe(ms)
      expect(durationsOf(fault)).toContain(fault.durationMsUsual)
    },
  )
  test('words that leave a choice choose the same nodes for one draw, and others for another', () => {
    const chosen = (drawn: number, cluster = 0) =>
      JSON.stringify(paramsFor(named('crash'), { nodes: ['any'] }, castOf(ids, 'A', drawn, cluster)))
    expect(chosen(1)).toBe(chosen(1))
    expect(new Set(Array.from({ length: 40 }, (_, drawn) => chosen(drawn))).size).toBe(5)
    expect(new Set(Array.from({ length: 40 }, (_, cluster) => chosen(1, cluster))).size).toBe(5)
  })
  test('every choice of the node menu is allowed, and each fault that names nodes is in it', () => {
    const choices = choicesFor(registry, 'C', ids)
    expect(new Set(choices.map(one => one.type))).toEqual(
      new Set(all.map(([type]) => type).filter(type => type !== 'ring')),
    )
    expect(choices.filter(choice => wrongParams(named(choice.type), choice.params, ids) !== null)).toEqual([])
    expect(choices.find(one => one.key === 'one-way from')?.params).toEqual({ from: ['C'], to: ['A', 'B', 'D', 'E'] })
    expect(choices.find(one => one.key === 'one-way to')?.params).toEqual({ from: ['A', 'B', 'D', 'E'], to: ['C'] })
    expect(choices.find(one => one.type === 'bridge')?.params).toMatchObject({ bridge: 'C' })
  })
  test('nodes that a smaller cluster lacks are left out, and none is named twice', () => {
    expect(paramsFor(named('crash'), { nodes: ['leader', 'B', 'F'] }, castOf(['A', 'B', 'C'], 'B', 0))).toEqual({
      nodes: ['B'],
    })
  })
  test('the preview says and marks whom it touches, and what is missing', () => {
    const said = (type: string, params: { [name: string]: Json }) => previewOf(named(type), params, ids, open)
    expect(said('crash', { nodes: ['B'] })).toMatchObject({
      refusal: null,
      touches: 'Touches 1 of 5 nodes.',
      aim: { nodes: ['B'], links: [] },
    })
    expect(said('partition', { side: ['A', 'B'] })).toMatchObject({
      touches: 'Touches 12 of 20 directions, 5 of 5 nodes.',
    })
    expect(said('one-way', { from: ['A'], to: ['B', 'C'] })).toMatchObject({
      touches: 'Touches 2 of 20 directions, 3 of 5 nodes.',
      sentence: 'Nothing from A reaches B and C. The way back is open.',
      aim: {
        nodes: [],
        links: [
          ['A', 'B'],
          ['A', 'C'],
        ],
      },
    })
    expect(said('partition', { side: [] }).refusal).toBe('One side: choose at least one node.')
    expect(said('partition', { side: ids }).refusal).toMatch(/some, not all/)
    expect(said('one-way', { from: ['A'], to: ['A'] }).refusal).toBe('This touches nobody.')
  })
  test('what the mission does not allow is refused with its reason, before anything else', () => {
    expect(previewOf(named('clock-bump'), { nodes: [], byMs: 10_000 }, ids, election).refusal).toMatch(
      /no clock is bent/,
    )
    expect(all.filter(([, fault]) => neverAllowed(fault, election) !== null).map(([type]) => type)).toEqual([
      'clock-bump',
      'clock-strobe',
      'clock-drift',
    ])
    expect(
      previewOf(named('corrupt'), { from: ['A'], to: ['B'], share: 10, damage: 'let through' }, ids, election).refusal,
    ).toMatch(/nobody lies/)
    expect(
      previewOf(named('corrupt'), { from: ['A'], to: ['B'], share: 10, damage: 'caught by a checksum' }, ids, election)
        .refusal,
    ).toBeNull()
    expect(all.filter(([, fault]) => neverAllowed(fault, open) !== null)).toEqual([])
  })
  test('a chip says the parameters in short', () => {
    expect(wordsOf(named('partition'), { side: ['A', 'B'] })).toBe('A B')
    expect(wordsOf(named('loss'), { from: ['A'], to: ['B', 'C'], share: 20 })).toBe('A to B C, 20%')
    expect(wordsOf(named('loss'), { from: ids, to: ids, share: 20 }, ids)).toBe('all to all, 20%')
    expect(wordsOf(named('latency'), { from: ['A'], to: ['B'], extraMs: 2_500, share: 100, shape: 'constant' })).toBe(
      'A to B, 2,500 ms',
    )
    expect(wordsOf(named('rate'), { from: ['A'], to: ['B'], perMinute: 12, queue: 4, drop: 'newest' })).toBe(
      'A to B, 12 messages a minute',
    )
    expect(wordsOf(named('ring'), {})).toBe('')
    expect(wordsOf(named('bridge'), { bridge: 'A', side: ['D', 'E'] })).toBe('A, one side D E')
    expect(wordsOf(named('rate'), { from: ['A'], to: ['B'], perMinute: 1, queue: 4, drop: 'newest' })).toBe(
      'A to B, 1 message a minute',
    )
  })
  test('the sentence of a fault reads well for one node, for many, and where both ends are the same', () => {
    const said = (type: string, params: { [name: string]: Json }) => named(type).sentence(params)
    expect(['slow-node', 'crash'].map(type => said(type, { nodes: ['B'], workMs: 3_000 }))).toEqual([
      'At B, each thing that comes takes 3 s.',
      'Crash of B: memory is lost, the disk is kept.',
    ])
    expect(['slow-node', 'crash'].map(type => said(type, { nodes: ['B', 'C'], workMs: 3_000 }))).toEqual([
      'At B and C, each thing that comes takes 3 s.',
      'Crash of B and C: memory is lost, the disk is kept.',
    ])
    expect(said('bridge', { bridge: 'A', side: ['E'] })).toBe('Only A connects E with the rest.')
    expect(said('hold', { from: ids, to: ids })).toBe(
      'Messages between A, B, C, D and E are kept back, and all arrive at once when this is over.',
    )
    expect(said('loss', { from: ['A'], to: ['B', 'C'], share: 10 })).toBe(
      'Of the messages from A to B and C, 10% are lost.',
    )
  })
  test('it matters who leads only where a word says so', () => {
    const asks = Object.entries(faults).flatMap(([type, fault]: [string, Fault]) =>
      fault.presets.filter(({ params }) => asksWhoLeads(fault, params, ids)).map(({ title }) => `${type}: ${title}`),
    )
    expect(asks.filter(one => one.startsWith('partition'))).toEqual([
      'partition: Isolate the leader',
      'partition: Leader in the minority',
      'partition: Leader in the majority',
    ])
    expect(asks).toContain('bridge: The leader is the bridge')
    expect(asksWhoLeads(named('crash'), { nodes: ['B'] }, ids)).toBe(false)
  })
  test.each(Object.entries({ English: faults, Spanish: inSpanish }))(
    'where nobody leads, no ready-made choice speaks of the leader, and each fault has one: %s',
    (_, registry: FaultRegistry) => {
      const titles = (unled: boolean): string[] =>
        Object.values(registry).flatMap(fault => presetsFor(fault, unled).map(({ title }) => title))
      expect(titles(false).filter(title => /leader|líder/i.test(title)).length).toBeGreaterThan(10)
      expect(titles(true).filter(title => /leader|líder/i.test(title))).toEqual([])
      for (const fault of Object.values(registry)) expect(presetsFor(fault, true).length).toBeGreaterThan(0)
    },
  )
})

describe('the address of a cockpit', () => {
  test('a code with its key, a code alone', () => {
    expect(readHash('#K7M4QX.se-cret.x')).toEqual({ code: 'K7M4QX', secret: 'se-cret.x' })
    expect(readHash('#k7m4qx')).toEqual({ code: 'K7M4QX', secret: null })
  })
  test.each(['', '#', '#K7M4Q', '#K7M4Q0', '#<b>.x', '#K7M4QXX.s'])('%j is none', hash =>
    expect(readHash(hash)).toBeNull(),
  )
})
