import { describe, expect, test } from 'vitest'
import { missionForRole } from '#shared/describe/resolve-text.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { exactlyOnce } from '#shared/missions/exactly-once/index.ts'
import type { Message, Self } from '#shared/missions/exactly-once/state.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import { specialSeatOf } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { withStrategy } from '../../analysis/strategies.ts'
import { randomWorkloadOf } from '../../sim/probe.ts'
import { playTestRound, recordTestRound } from '../test-rounds.ts'

const mission = missions['exactly-once']!
const ROUND_MS = 300_000

/** Starts a cluster in which A is the bank and B and C are tills. The latency is 2 s and the think time 1 s. */
function shop({ isBankStudent = false, variant = mission, misconceptions = {} } = {}) {
  const facts: Fact[] = []
  const oneClient: Mission = {
    ...variant,
    workload: {
      ...randomWorkloadOf(variant),
      clientCount: () => 1,
      firstRequestMs: () => [1_000, 1_000],
      thinkTimeMs: () => [1_000, 1_000],
    },
  }
  const settings = createSettings(
    oneClient,
    1,
    3,
    ROUND_MS,
    'L1',
    [isBankStudent ? 'student' : 'bot', 'bot', 'bot'],
    misconceptions,
  )
  const sim = startSimulation({ mission: oneClient, faults, sink: fact => facts.push(fact) }, 1, {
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
    /** Returns the send time in whole seconds and the key of each message of a kind. */
    sent: (kind: Message['kind']) =>
      facts.flatMap(fact =>
        fact.kind === 'sent' && fact.body.kind === kind
          ? `${Math.floor(fact.atMs / 1_000)} ${(fact.body as Message).key}`
          : [],
      ),
    press(atMs: number, kind: string) {
      sim.runUntil(atMs)
      const parsed = parseAction({ mission: oneClient, sim }, 0, { kind })
      if (parsed.ok) sim.submit({ kind: 'act', atMs, seat: 0, action: parsed.action })
    },
    violations: () => facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : [])),
  }
}
const bankToTills = { from: ['A'], to: ['B', 'C'] }

describe('a till', () => {
  test('doubles its timeout, and uses the same key as the till that the client tried before', () => {
    const { sim, fault, sent, bank, facts } = shop()
    fault(0, 'one-way', bankToTills, 60_000)
    sim.runUntil(69_000)
    expect(sent('charge')).toEqual(['1 c1-1', '13 c1-1', '37 c1-1', '62 c1-1'])
    expect(new Set(facts.flatMap(fact => (fact.kind === 'requested' ? fact.node : [])))).toEqual(new Set(['B', 'C']))
    expect(bank().disk.ledger).toHaveLength(1)
  })

  test('restarts its timeout on BUSY', () => {
    const full = { ...mission, protocol: { ...mission.protocol, rules: { ...mission.protocol.rules } } }
    for (const id of ['enqueue-while-short', 'enqueue', 'reject'])
      full.protocol.rules[id] = { ...mission.protocol.rules[id]!, when: () => id === 'reject' }
    const { sim, sent } = shop({ variant: full })
    sim.runUntil(20_000)
    expect(sent('charge')).toEqual(['1 c1-1', '17 c1-1'])
  })
})

describe('the bank', () => {
  test('takes 3 s for each charge, even a duplicate, and moves money once', () => {
    const { sim, fault, sent, bank } = shop()
    fault(0, 'duplicate', { from: ['B', 'C'], to: ['A'], share: 100 }, 2_000)
    sim.runUntil(10_000)
    expect(sent('booked')).toEqual(['6 c1-1', '9 c1-1'])
    expect(bank().disk.ledger).toHaveLength(1)
  })

  test('refuses to book before a charge is ready, so a double press does not book the next charge', () => {
    const { fault, press, facts, bank } = shop({ isBankStudent: true })
    fault(0, 'duplicate', { from: ['B', 'C'], to: ['A'], share: 100 }, 2_000)
    for (const atMs of [2_000, 5_999, 12_000, 12_300]) press(atMs, 'book')
    expect(facts.flatMap(fact => (fact.kind === 'refused' ? fact.reason : []))).toEqual(
      ['queue-empty', 'still-processing', 'still-processing'].map(code => ({ code })),
    )
    expect([bank().disk.ledger.length, bank().memory.queue.length]).toEqual([1, 1])
  })

  test('syncs before it acknowledges a duplicate, in case a crash interrupted the original fsync', () => {
    const violationsWith = (mission: Mission): string[] => {
      const { sim, fault, violations } = shop({ variant: mission })
      fault(6_010, 'crash', { nodes: ['A'] }, 1_000)
      sim.runUntil(21_000)
      return violations()
    }
    const ackDuplicate = exactlyOnce.protocol.actions['ack-duplicate']
    const withoutSync: typeof ackDuplicate = {
      ...ackDuplicate,
      perform: (self, action, out) => ackDuplicate.perform(self, action, { ...out, sync() {} }),
    }
    expect(violationsWith(mission)).toEqual([])
    expect(
      violationsWith({
        ...mission,
        protocol: {
          ...mission.protocol,
          actions: { ...mission.protocol.actions, 'ack-duplicate': withoutSync as never },
        },
      }),
    ).toEqual(['no-lost-payment'])
  })

  test('detects a duplicate after a crash only if it checks the ledger on disk', () => {
    const violationsWith = (misconceptions: { [seat: string]: string }): string[] => {
      const { sim, fault, violations } = shop({ misconceptions })
      fault(0, 'one-way', bankToTills, 10_000)
      fault(10_000, 'crash', { nodes: ['A'] }, 1_000)
      sim.runUntil(21_000)
      return violations()
    }
    expect([violationsWith({}), violationsWith({ 0: 'list-in-memory' })]).toEqual([[], ['no-double-charge']])
  })
})

describe('each role', tierOf(mission), () => {
  const roundOptions = (seed: number, rules: string): HeadlessOptions => ({
    seed,
    nodes: 5,
    durationMs: ROUND_MS,
    rules,
    chaos: 'default',
  })

  const seeds = seedsUpTo(sampleSize({ test: 1, soak: 5 }))

  /** Returns who caused violations, over rounds in which all nodes hold a misconception. */
  function rolesBlamedFor(misconception: string): Set<string> {
    const variant = withStrategy(mission, misconception)
    return new Set(
      seeds.flatMap(seed => {
        const recording = recordTestRound(variant, roundOptions(seed, misconception))
        const bank = recording.header.nodes[specialSeatOf(roundStartOf(roundOptions(seed, misconception)))]
        return runToCompletion(computeResultInSteps(recording, variant))
          .causes()
          .map(({ blamed }) => (blamed === null ? 'nobody' : blamed.node === bank ? 'bank' : 'till'))
      }),
    )
  }

  test.each([
    ['till', 'list-in-memory'],
    ['till', 'same-amount'],
    ['bank', 'new-key'],
    ['bank', 'silence-means-no'],
    ['bank', 'silence-means-yes'],
  ])('is blamed only for its own mistakes: no %s for %s', (role, misconception) => {
    const blamed = [...rolesBlamedFor(misconception)]
    expect(blamed).not.toEqual([])
    expect(blamed).not.toContain(role)
  })

  test('has its own rule card, rules and sliders', () => {
    const { sim } = shop()
    const screens = [0, 1].map(seat => {
      const self = sim.self(seat)
      const {
        protocol: { rules },
        lesson,
      } = missionForRole(mission, self.role)
      return [lesson.ruleCard.title, 'retry' in rules, 'reject' in rules]
    })
    expect(screens).toEqual([
      ['Rules of the bank', false, true],
      ['Rules of the shop', true, false],
    ])
  })

  test('is targeted by the fault plan in any seat', () => {
    const crashed = seedsUpTo(4).map(seed => {
      const nodes: string[] = []
      const { sim } = playTestRound(
        mission,
        roundOptions(seed, 'good'),
        fact => fact.kind === 'crashed' && nodes.push(fact.node),
      )
      expect(nodes.map(id => sim.self(0).roles?.[id])).toEqual(['bank'])
      return nodes[0]
    })
    expect(new Set(crashed).size).toBeGreaterThan(1)
  })
})

describe('the root cause', tierOf(mission), () => {
  /** Plays a round in which all students hold a misconception, and describes its first cause. */
  function firstCauseOf(misconception: string) {
    const { watcher, facts } = playPacedClass(mission, { seed: 1, paceMs: 1_000, strategyOf: () => misconception })
    const cause = watcher.occurrences()[0]!
    return {
      decision: cause.blamed && { ...cause.blamed, move: facts[cause.blamed.fact] },
      witness: cause.effect.because.map(n => describeFact(facts[n]!, mission, cause.effect)).join(' '),
    }
  }

  test('of a hidden charge is the reply "not charged"', () => {
    const { decision, witness } = firstCauseOf('silence-means-no')
    expect(decision).toMatchObject({ mistake: { code: 'assumedFailure' }, move: { action: { attemptCount: 1 } } })
    expect(witness).toMatch(/ledger on disk has 1 entry for purchase c\d-\d/)
  })

  test('of a lost payment has a witness which says that the ledger lacks the confirmed key', () => {
    const { decision, witness } = firstCauseOf('same-amount')
    expect(decision).toMatchObject({ mistake: { code: 'falseDuplicate' } })
    expect(witness).toMatch(/is charged, but its ledger on disk has no such entry\./)
  })
})
