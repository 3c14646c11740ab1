import { describe, expect, test } from 'vitest'
import { tierOf } from '../../../helpers/missions.ts'
import { violationTextErrors } from '../violation-text.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { faultRegistry as faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { masterTimeMs } from '#shared/missions/truetime/clock.ts'
import { texts } from '#text/missions/truetime'
import { driftStep, outageStep } from '#shared/missions/truetime/positions.ts'
import { boundsNow } from '#shared/missions/truetime/queries.ts'
import type { Self, TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { createSettings } from '#shared/recording/header.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { contractErrors } from '../../invariants/contract.ts'
import { playTestRound, recordTestRound } from '../test-rounds.ts'

const mission = missions['truetime']!
const SEEDS = seedsUpTo(sampleSize({ test: 3, soak: 10 }))
const ROUND = { nodes: 7, durationMs: 180_000, rules: 'good', chaos: 'default' } as const

const planOf = (...steps: readonly PlanStep[]) =>
  ({ format: PLAN_FORMAT, title: 'Test', missionId: 'truetime', seed: null, steps }) as const

function play(options: Partial<HeadlessOptions> & { seed: number }) {
  const facts: Fact<TrueTimeTypes>[] = []
  playTestRound(mission, { ...ROUND, ...options }, fact => facts.push(fact as Fact<TrueTimeTypes>))
  return { facts, violations: facts.filter(fact => fact.kind === 'violated') }
}

/** Returns the nodes whose bounds excluded true time at some second of a round. */
function nodesThatLostTrueTime(options: Partial<HeadlessOptions> & { seed: number }): string[] {
  const recording = recordTestRound(mission, { ...ROUND, ...options })
  const { seed, settings } = recording.header
  const sim = startSimulation({ mission, faults, sink: () => undefined }, seed, settings)
  const inputs = inputsOf(recording)
  const nodes = new Set<string>()
  for (let atMs = 0; atMs < settings.durationMs; atMs += 1_000) {
    while (inputs[0] !== undefined && inputs[0].atMs <= atMs) sim.submit(inputs.shift()!)
    sim.runUntil(atMs)
    const trueMs = masterTimeMs(sim.self(settings.nodes - 1).clockMs)
    for (const [seat, { isUp }] of sim.world.nodes.entries()) {
      const bounds = isUp ? boundsNow(sim.self(seat) as Self) : null
      if (bounds !== null && (trueMs < bounds.earliestMs || trueMs > bounds.latestMs)) nodes.add(sim.ids[seat]!)
    }
  }
  return [...nodes]
}

describe('true time', tierOf(mission), () => {
  test('is the same at both time masters, differs between seeds, and shows in no other clock', () => {
    const offsets = seedsUpTo(20).map(seed => createSettings(mission, seed, 5, 60_000, 'L2', []).clockOffsetsMs)
    for (const [a, b, c, first, second] of offsets) expect([a, b, c, first]).toEqual([0, 0, 0, second])
    expect(new Set(offsets.map(round => round.at(-1))).size).toBeGreaterThan(15)
  })

  test.each<[string, Partial<HeadlessOptions>]>([
    ['the default plan, in its second lap too', { durationMs: 420_000 }],
    ['random faults', { chaos: 'random', durationMs: 300_000 }],
    ['the position outage', { position: 'outage' }],
    [
      'drift of exactly 10%',
      { chaos: planOf(driftStep(['A'], 10, null), driftStep(['B'], -10, null), outageStep(['A', 'B'], 0, null)) },
    ],
  ])('stays within every interval under %s', (_name, options) => {
    expect(SEEDS.flatMap(seed => nodesThatLostTrueTime({ seed, ...options }))).toEqual([])
  })

  test('leaves only the interval of B in the position bad-clock', () => {
    expect(nodesThatLostTrueTime({ seed: 1, position: 'bad-clock' })).toEqual(['B'])
  })
})

describe('a broken assumption', tierOf(mission), () => {
  const bump = (nodes: string[], byMs: number): PlanStep => ({
    do: 'fault',
    atMs: 40_000,
    type: 'clock-bump',
    params: { nodes, byMs },
    durationMs: null,
  })
  const cutOff = outageStep(['B'], 0, null)

  test.each<[string, string, PlanStep[]]>([
    ['two drifts that add up', 'bounded-drift', [driftStep(['B'], -10, null), driftStep(['B'], -10, null), cutOff]],
    ['a clock that jumps back', 'bounded-drift', [bump(['B'], -30_000), cutOff]],
    ['time masters that jump ahead', 'true-masters', [bump(['F', 'G'], 40_000), cutOff]],
  ])('is named in every violation that follows from %s', (_name, assumption, steps) => {
    const violations = SEEDS.flatMap(seed => play({ seed, durationMs: 300_000, chaos: planOf(...steps) }).violations)
    expect(new Set(violations.map(({ values }) => values['assumption']))).toEqual(new Set([assumption]))
    expect(violations.flatMap(violation => violationTextErrors(mission.id, violation))).toEqual([])
  })

  test('does not excuse an early commit when a time master is only slightly off', () => {
    const { violations } = play({ seed: 1, rules: 'no-wait', chaos: planOf({ ...bump(['G'], 100), atMs: 1_000 }) })
    expect(new Set(violations.map(({ values }) => values['assumption']))).toEqual(new Set([undefined]))
  })

  test('is part of a minimal witness', () => {
    const { facts } = play({ seed: 1, position: 'bad-clock' })
    const cluster = { nodes: ['A', 'B', 'C', 'D', 'E', 'F', 'G'], timings: mission.setup.timings('L2'), majority: 4 }
    for (const [id, invariant] of Object.entries(mission.scoring.invariants))
      expect(contractErrors(id, invariant, { cluster, facts })).toEqual([])
  })

  test('does not excuse a wrong move between two nodes with good clocks', () => {
    const violations = seedsUpTo(6).flatMap(seed => play({ seed, position: 'bad-clock', rules: 'no-wait' }).violations)
    const withoutB = violations.filter(
      ({ values }) => 'writer' in values && values['writer'] !== 'B' && values['node'] !== 'B',
    )
    expect(new Set(withoutB.map(({ values }) => values['assumption']))).toEqual(new Set([undefined]))
  })
})

test.each([
  ['no-wait', 'staleRead'],
  ['middle', 'wrongOrder'],
  ['ignores-reads', 'missedVersion'],
  ['reads-uncommitted', 'staleRead'],
])('the misconception %s makes a client complain (%s) in most rounds', tierOf(mission), (rules, code) => {
  const noticed = seedsUpTo(5).filter(seed =>
    play({ seed, rules, durationMs: 300_000 }).facts.some(
      fact => fact.kind === 'complained' && fact.complaint.code === code,
    ),
  )
  expect(noticed.length).toBeGreaterThan(2)
})

describe('a crash', () => {
  test('aborts a write in commit wait, and the node starts no request until a time master replies', () => {
    const assigned = play({ seed: 1, chaos: 'none' }).facts.find(
      fact => fact.kind === 'acted' && fact.node === 'A' && fact.action.kind === 'assign',
    )!
    const crash = {
      do: 'fault',
      atMs: assigned.atMs + 1_000,
      type: 'crash',
      params: { nodes: ['A'] },
      durationMs: 1_000,
    } as const
    const { facts, violations } = play({ seed: 1, chaos: planOf(crash, outageStep(['A'], 0, 70_000)) })
    const moves = facts
      .filter(fact => fact.kind === 'acted')
      .filter(({ node, atMs }) => node === 'A' && atMs > crash.atMs)
    const firstOf = (kind: string): number => moves.findIndex(({ action }) => action.kind === kind)
    expect(
      facts.some(
        fact => fact.kind === 'requested' && fact.node === 'A' && fact.atMs > crash.atMs && fact.atMs < 70_000,
      ),
    ).toBe(true)
    expect(firstOf('read-clock')).toBeGreaterThan(firstOf('synchronize'))
    const values = facts.flatMap(fact =>
      fact.kind === 'replied' && fact.reply.key === 'x' ? [fact.reply.version.value] : [],
    )
    const stored = facts.flatMap(fact => (fact.kind === 'stored' && fact.node === 'A' ? fact.disk.versions : []))
    values.push(...stored.map(({ value }) => value))
    expect(values).toContain(26)
    expect(values).not.toContain(27)
    expect(violations).toEqual([])
  })
})

describe.each(Object.entries(mission.setup.positions!))('the position %s', (id, position) => {
  test('has a valid fault plan', () => {
    expect(validatePlan(missions, planOf(...position.faultPlan), { mission, nodes: position.nodes })).toBeNull()
  })

  test('ends as its closing question says when every node is correct', tierOf(mission), () => {
    const verdicts = SEEDS.map(seed => {
      const watcher = position.closing.watch()
      for (const fact of play({ seed, position: id }).facts) watcher.onFact(fact)
      return watcher.outcome().verdict
    })
    const expected = id === 'outage' ? texts.positions.outage.held : texts.positions.badClock.noticed
    expect(verdicts.filter(verdict => verdict === expected).length).toBeGreaterThanOrEqual(
      (id === 'outage' ? 1 : 0.95) * SEEDS.length,
    )
  })
})
