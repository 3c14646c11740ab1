import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'

/** Whoever is paused or slow is late through no fault of its own, and is not blamed for it. */
const heartbeat = missions['heartbeat'] as Mission
const suspect = (peer: string): { kind: 'suspect'; peer: string } => ({ kind: 'suspect', peer })
const beat: { kind: 'beat'; beat: number } = { kind: 'beat', beat: 1 }
const empty = { before: [], because: [], node: null } as const
const slows = (one: Court, atMs: number, node: string): unknown =>
  one.lay(atMs, {
    ...empty,
    kind: 'fault-started',
    fault: 's',
    type: 'slow-node',
    params: { nodes: [node], workMs: 8_000 },
    endsAtMs: null,
    nodes: [node],
    links: [],
  })
const quickens = (one: Court, atMs: number): unknown =>
  one.lay(atMs, { ...empty, kind: 'fault-ended', fault: 's', type: 'slow-node', healed: true })

describe('strong-completeness', () => {
  /** One node is slow all the time, and others crash. */
  const steps: PlanStep[] = [
    { do: 'fault', atMs: 5_000, type: 'slow-node', params: { nodes: ['A'], workMs: 8_000 }, durationMs: null },
    ...[30_000, 80_000, 130_000, 180_000].map((atMs): PlanStep => ({
      do: 'fault',
      atMs,
      type: 'crash',
      params: { nodes: ['B'] },
      durationMs: 30_000,
    })),
  ]
  const chaos: FaultPlan = { format: PLAN_FORMAT, title: 'Slow', scenario: null, seed: null, steps }
  const blamed = (rules: string): Set<string> => {
    const found = new Set<string>()
    for (let seed = 1; seed <= 20; seed++)
      playRound(heartbeat, { seed, nodes: 5, durationMs: 240_000, rules, chaos }, fact => {
        if (fact.kind === 'breached' && fact.claim === 'strong-completeness') found.add(String(fact.values['node']))
      })
    return found
  }

  test('does not blame who is itself too slow to notice a crash, and still blames the others', () => {
    expect([...blamed('good')]).toEqual([])
    expect([...blamed('trusting')].toSorted()).toEqual(['C', 'D', 'E'])
  })

  test('holds who is quick again to the next crash', () => {
    const one = court(heartbeat, 'strong-completeness', 2)
    slows(one, 5_000, 'A')
    one.crashes(10_000, 'B')
    one.restarts(30_000, 'B')
    quickens(one, 50_000)
    one.hears(51_000, 'A', 'B', beat)
    one.crashes(60_000, 'B')
    one.wait(89_999)
    expect(one.verdicts).toEqual([])
    one.wait(90_000)
    expect(one.verdicts).toHaveLength(1)
  })
})

test('accuracy-returns counts no time in which the observer is slow, also while it is paused as well', () => {
  const one = court(heartbeat, 'accuracy-returns', 2)
  one.does(20_000, 'A', suspect('B'))
  one.hears(25_000, 'A', 'B', beat)
  slows(one, 30_000, 'A')
  one.pauses(40_000, 'A')
  quickens(one, 50_000)
  one.wakes(60_000, 'A', 20_000)
  one.wait(64_999)
  expect(one.verdicts).toEqual([])
  one.wait(65_000)
  expect(one.verdicts).toHaveLength(1)
})

describe('suspicion-earned', () => {
  test('does not blame a student whose node was paused, to whom all were silent: the click waits behind their heartbeats', () => {
    const kinds: string[] = []
    const sim = startSimulation(
      {
        mission: heartbeat,
        faults,
        sink: fact => {
          kinds.push(fact.kind === 'acted' && fact.rule === null ? fact.action.kind : fact.kind)
        },
      },
      1,
      createSettings(heartbeat, 1, 4, 120_000, 'L1', ['student', 'bot', 'bot', 'bot']),
    )
    sim.submit({ kind: 'fault', atMs: 30_000, id: 'p', type: 'pause', params: { nodes: ['A'] }, durationMs: 45_000 })
    sim.submit({ kind: 'act', atMs: 60_000, seat: 0, action: suspect('B') })
    sim.runUntil(80_000)
    expect(kinds).toContain('suspect')
    expect(kinds).not.toContain('breached')
  })

  test('blames haste once the node is free again, and a rule at any time', () => {
    const hasty = court(heartbeat, 'suspicion-earned', 2)
    hasty.pauses(10_000, 'A')
    hasty.wakes(20_000, 'A', 10_000)
    hasty.hears(20_000, 'A', 'B', beat)
    hasty.does(20_500, 'A', suspect('B'))
    expect(hasty.verdicts).toHaveLength(1)
    const ruled = court(heartbeat, 'suspicion-earned', 2)
    slows(ruled, 5_000, 'A')
    ruled.hears(20_000, 'A', 'B', beat)
    ruled.lay(21_000, {
      before: [],
      because: [],
      kind: 'acted',
      node: 'A',
      action: suspect('B'),
      rule: 'suspect',
      message: null,
      request: null,
    })
    expect(ruled.verdicts).toHaveLength(1)
  })
})
