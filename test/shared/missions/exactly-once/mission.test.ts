import { describe, expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { buildSliders } from '#client/model/student/sliders.ts'
import { missionForRole } from '#shared/missions/text.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { playRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { exactlyOnce } from '#shared/missions/exactly-once/index.ts'
import type { Message, Self } from '#shared/missions/exactly-once/types.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import { specialSeatOf } from '#shared/sim/create.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { withStrategy } from '../../analysis/strategies.ts'

const mission = missions['exactly-once']!
const ROUND_MS = 300_000

/** A is the bank, B and C are tills; every message takes 2 s. Customers rest for 1 s. */
function shop({ byHand = false, scenario = mission, beliefs = {}, customers: clients = 1 } = {}) {
  const facts: Fact[] = []
  const lone: Mission = {
    ...scenario,
    workload: { ...scenario.workload, clientCount: () => clients, thinkTimeMs: () => [1_000, 1_000] },
  }
  const settings = createSettings(lone, 1, 3, ROUND_MS, 'L1', [byHand ? 'student' : 'bot', 'bot', 'bot'], beliefs)
  const sim = startSimulation({ mission: lone, faults, sink: fact => facts.push(fact) }, 1, {
    ...settings,
    turn: 0,
    latency: { shape: 'constant', ms: 2_000 },
  })
  return {
    sim,
    facts,
    bank: () => sim.self(0) as Self,
    fault: (atMs: number, type: string, params: Json, durationMs: number) =>
      sim.submit({ kind: 'fault', atMs, id: `${type} ${atMs}`, type, params, durationMs }),
    /** When each message of a kind left, in whole s, with its key. */
    sent: (kind: Message['kind']) =>
      facts.flatMap(fact =>
        fact.kind === 'sent' && fact.body.kind === kind
          ? `${Math.floor(fact.atMs / 1_000)} ${(fact.body as Message).key}`
          : [],
      ),
    press(atMs: number, kind: string) {
      sim.runUntil(atMs)
      const read = parseAction({ mission: lone, sim }, 0, { kind })
      if (read.ok) sim.submit({ kind: 'act', atMs, seat: 0, action: read.action })
    },
    broken: () => facts.flatMap(fact => (fact.kind === 'breached' ? fact.claim : [])),
  }
}
const unheard = { from: ['A'], to: ['B', 'C'] }

describe('a till', () => {
  test('waits twice as long each time, and the next till sends the same key for a client who left', () => {
    const { sim, fault, sent, bank, facts } = shop()
    fault(0, 'one-way', unheard, 60_000)
    sim.runUntil(69_000)
    expect(sent('charge')).toEqual(['1 c1-1', '13 c1-1', '37 c1-1', '62 c1-1'])
    expect(new Set(facts.flatMap(fact => (fact.kind === 'requested' ? fact.node : [])))).toEqual(new Set(['B', 'C']))
    expect(bank().disk.book).toHaveLength(1)
  })

  test('begins its wait again at “busy”', () => {
    const full = { ...mission, rules: { ...mission.rules } }
    for (const id of ['take-plain', 'take', 'busy'])
      full.rules[id] = { ...mission.rules[id]!, when: () => id === 'busy' }
    const { sim, sent } = shop({ scenario: full })
    sim.runUntil(20_000)
    expect(sent('charge')).toEqual(['1 c1-1', '17 c1-1'])
  })
})

describe('the bank', () => {
  test('takes 3 s for each letter, a repeated one too, and moves money once', () => {
    const { sim, fault, sent, bank } = shop()
    fault(0, 'duplicate', { from: ['B', 'C'], to: ['A'], share: 100 }, 2_000)
    sim.runUntil(10_000)
    expect(sent('booked')).toEqual(['6 c1-1', '9 c1-1'])
    expect(bank().disk.book).toHaveLength(1)
  })

  test('cannot be hurried: a key that is pressed twice does not decide on the next letter', () => {
    const { fault, press, facts, bank } = shop({ byHand: true })
    fault(0, 'duplicate', { from: ['B', 'C'], to: ['A'], share: 100 }, 2_000)
    for (const atMs of [2_000, 5_999, 12_000, 12_300]) press(atMs, 'book')
    expect(facts.flatMap(fact => (fact.kind === 'refused' ? fact.reason : []))).toEqual(
      ['desk-empty', 'still-reading', 'still-reading'].map(code => ({ code })),
    )
    expect([bank().disk.book.length, bank().memory.line.length]).toEqual([1, 1])
  })

  test('syncs before it repeats its word: a crash may have come between a booking and its sync', () => {
    const brokenBy = (mission: Mission): string[] => {
      const { sim, fault, broken } = shop({ scenario: mission })
      fault(6_010, 'crash', { nodes: ['A'] }, 1_000)
      sim.runUntil(21_000)
      return broken()
    }
    const { repeat } = exactlyOnce.actions
    const hasty: typeof repeat = {
      ...repeat,
      perform: (self, action, out) => repeat.perform(self, action, { ...out, sync() {} }),
    }
    expect(brokenBy(mission)).toEqual([])
    expect(brokenBy({ ...mission, actions: { ...mission.actions, repeat: hasty as never } })).toEqual([
      'no-lost-payment',
    ])
  })

  test('finds a key after a crash only if it looks on its disk', () => {
    const brokenBy = (beliefs: { [seat: string]: string }): string[] => {
      const { sim, fault, broken } = shop({ beliefs })
      fault(0, 'one-way', unheard, 10_000)
      fault(10_000, 'crash', { nodes: ['A'] }, 1_000)
      sim.runUntil(21_000)
      return broken()
    }
    expect([brokenBy({}), brokenBy({ 0: 'list-in-memory' })]).toEqual([[], ['no-double-charge']])
  })
})

describe('each role', () => {
  const night = (seed: number, rules: string): HeadlessOptions => ({
    seed,
    nodes: 5,
    durationMs: ROUND_MS,
    rules,
    chaos: 'default',
  })

  const nights = seedsUpTo(sampleSize({ test: 1, soak: 5 }))

  /** What the bank earns and what a till earns, over some nights in which all play in one way. */
  function earnedBy(way: string): { bank: number; tills: number } {
    const sum = { bank: 0, tills: 0 }
    const scenario = withStrategy(mission, way)
    for (const plan of nights.map(seed => night(seed, way in mission.misconceptions ? way : 'good'))) {
      const earned = watchEarned(scenario, roundStartOf(plan))
      playRound(scenario, plan, earned.onFact)
      for (const [seat, points] of earned.result(ROUND_MS).seats.entries())
        sum[seat === specialSeatOf(roundStartOf(plan)) ? 'bank' : 'tills'] += points
    }
    return sum
  }

  test('earns every payment, and pays for its own mistakes alone', () => {
    const good = earnedBy('good')
    expect(good.bank).toBe(good.tills)
    expect(good.bank).toBeGreaterThan(30 * nights.length)
    for (const way of ['list-in-memory', 'same-amount']) {
      const { bank, tills } = earnedBy(way)
      expect([way, bank < tills, tills <= good.tills]).toEqual([way, true, true])
    }
    for (const way of ['new-key', 'silence-means-no', 'silence-means-yes']) {
      const { bank, tills } = earnedBy(way)
      expect([way, tills < bank, tills < good.tills]).toEqual([way, true, true])
    }
  })

  test('has a card, rules and sliders of its own', () => {
    const { sim } = shop()
    const shown = [0, 1].map(seat => {
      const self = sim.self(seat)
      const { lesson, rules } = missionForRole(mission, self.role)
      return [
        lesson.ruleCard.title,
        'again' in rules,
        'busy' in rules,
        buildSliders(mission, self, null).map(({ name }) => name),
      ]
    })
    expect(shown).toEqual([
      ['Rules of the bank', false, true, ['places']],
      ['Rules of the till', true, false, ['firstWaitMs', 'growth']],
    ])
  })

  test('is hit by the plan wherever it sits', () => {
    const crashed = seedsUpTo(4).map(seed => {
      const nodes: string[] = []
      const { sim } = playRound(mission, night(seed, 'good'), fact => fact.kind === 'crashed' && nodes.push(fact.node))
      expect(nodes.map(id => sim.self(0).roles?.[id])).toEqual(['bank'])
      return nodes[0]
    })
    expect(new Set(crashed).size).toBeGreaterThan(1)
  })
})

test.each([
  ['new-key', 'till', 'The client paid twice.'],
  ['new-key', 'bank', 'It was one purchase.'],
  ['silence-means-yes', 'till', 'The bank had not booked it.'],
  ['silence-means-no', 'till', 'The client paid for it.'],
  ['impatient', 'till', 'copies stood in the line.'],
  ['list-in-memory', 'bank', 'It was in your book already.'],
  ['same-amount', 'bank', 'Nobody had paid for it.'],
  ['same-amount', 'till', 'It had moved no money.'],
  ['endless-line', 'bank', 'the desk was no faster.'],
])('%s has a headline at a %s, which good play never gets', (rules, role, was) => {
  expect(headlinesOf(rules)).toContainEqual(expect.stringMatching(`^${role} .*${was}`))
  expect(headlinesOf('good').filter(one => one.endsWith(was))).toEqual([])
})

const headlines = new Map<string, string[]>()

/** What surprises each node in a night of the mission's plan, looked at every third second. */
function headlinesOf(rules: string): string[] {
  const known = headlines.get(rules)
  if (known !== undefined) return known
  const { inputs, settings } = playRound(
    mission,
    { seed: 1, nodes: 5, durationMs: ROUND_MS, rules, chaos: 'default' },
    () => {},
  )
  const sim = startSimulation({ mission, faults, sink: () => {} }, 1, settings)
  const found = new Set<string>()
  for (let atMs = 0; atMs < ROUND_MS; atMs += 3_000) {
    while (inputs[0]!.atMs <= atMs) sim.submit(inputs.shift()!)
    sim.runUntil(atMs)
    const truth = groundTruthOf(sim)
    for (const { self } of truth.nodes.filter(({ state }) => state === 'ok'))
      found.add(`${self.role} ${mission.debrief?.surprise(self, truth)?.headline[1]}`)
  }
  headlines.set(rules, [...found])
  return [...found]
}

test('the keys go to the client whose time has come, unless the student has taken another', () => {
  const { sim, fault } = shop({ customers: 3 })
  fault(0, 'one-way', unheard, 60_000)
  sim.runUntil(2_000)
  const self = structuredClone([1, 2].map(seat => sim.self(seat)).find(({ requests }) => requests.length === 2)) as Self
  const hot = (pinnedRequest?: number) =>
    buildActionPanel(
      mission,
      self,
      'L2',
      { message: null, request: 1, pinnedMessage: null, pinnedRequest, lastColumn: null },
      null,
    ).selection.request
  expect(hot()).toBe(1)
  self.memory.tries[2]!.booked = 'c2-1'
  expect([hot(), hot(1)]).toEqual([2, 1])
})
