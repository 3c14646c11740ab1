import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

/** A paused or slow node is late because of the fault, so the invariants do not blame it. */
const mission = missions['heartbeat'] as Mission
const suspect = (peer: string): { kind: 'suspect'; peer: string } => ({ kind: 'suspect', peer })
const heartbeat: { kind: 'heartbeat'; seq: number } = { kind: 'heartbeat', seq: 1 }
const empty = { before: [], because: [], node: null } as const
const startSlowFault = (history: InvariantHarness, atMs: number, node: string): unknown =>
  history.emit(atMs, {
    ...empty,
    kind: 'fault-started',
    fault: 's',
    type: 'slow-node',
    params: { nodes: [node], workMs: 8_000 },
    endsAtMs: null,
    nodes: [node],
    links: [],
  })
const endSlowFault = (history: InvariantHarness, atMs: number): unknown =>
  history.emit(atMs, { ...empty, kind: 'fault-ended', fault: 's', type: 'slow-node', healed: true })

describe('strong-completeness', () => {
  /** A is slow throughout, and B crashes repeatedly and stays unreachable after each restart. */
  const steps: PlanStep[] = [
    { do: 'fault', atMs: 5_000, type: 'slow-node', params: { nodes: ['A'], workMs: 8_000 }, durationMs: null },
    ...[30_000, 100_000, 170_000].flatMap((atMs): PlanStep[] => [
      { do: 'fault', atMs, type: 'crash', params: { nodes: ['B'] }, durationMs: 30_000 },
      { do: 'fault', atMs: atMs + 30_000, type: 'partition', params: { side: ['B'] }, durationMs: 20_000 },
    ]),
  ]
  const chaos: FaultPlan = { format: PLAN_FORMAT, title: 'Slow', missionId: null, seed: null, steps }
  const blamed = (rules: string): Set<string> => {
    const found = new Set<string>()
    for (let seed = 1; seed <= 20; seed++)
      playHeadlessRound(mission, { seed, nodes: 5, durationMs: 240_000, rules, chaos }, fact => {
        if (fact.kind === 'violated' && fact.invariant === 'strong-completeness') found.add(String(fact.values['node']))
      })
    return found
  }

  test('exempts a slow observer, but not the others', tierOf(mission), () => {
    expect([...blamed('good')]).toEqual([])
    expect([...blamed('trusting')].toSorted()).toEqual(['C', 'D', 'E'])
  })

  test('applies again to the next crash once the observer is no longer slow', () => {
    const history = createInvariantHarness(mission, 'strong-completeness', 2)
    startSlowFault(history, 5_000, 'A')
    history.crash(10_000, 'B')
    history.restart(30_000, 'B')
    endSlowFault(history, 50_000)
    history.deliver(51_000, 'A', 'B', heartbeat)
    history.crash(60_000, 'B')
    history.advanceTo(99_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(100_000)
    expect(history.verdicts).toHaveLength(1)
  })
})

test('accuracy-returns does not count time during which the observer is slow, paused or both', () => {
  const history = createInvariantHarness(mission, 'accuracy-returns', 2)
  history.act(20_000, 'A', suspect('B'))
  history.deliver(25_000, 'A', 'B', heartbeat)
  startSlowFault(history, 30_000, 'A')
  history.pause(40_000, 'A')
  endSlowFault(history, 50_000)
  history.resume(60_000, 'A', 20_000)
  history.advanceTo(74_999)
  expect(history.verdicts).toEqual([])
  history.advanceTo(75_000)
  expect(history.verdicts).toHaveLength(1)
})

describe('suspicion-earned', () => {
  test('exempts a student whose action was queued behind heartbeats during a pause', () => {
    const kinds: string[] = []
    const sim = startSimulation(
      {
        mission,
        faults,
        sink: fact => {
          kinds.push(fact.kind === 'acted' && fact.rule === null ? fact.action.kind : fact.kind)
        },
      },
      1,
      createSettings(mission, 1, 4, 120_000, 'L1', ['student', 'bot', 'bot', 'bot']),
    )
    sim.submit({ kind: 'fault', atMs: 30_000, id: 'p', type: 'pause', params: { nodes: ['A'] }, durationMs: 4_000 })
    sim.submit({ kind: 'act', atMs: 33_000, seat: 0, action: suspect('B') })
    sim.runUntil(40_000)
    expect(kinds).toContain('suspect')
    expect(kinds).not.toContain('violated')
  })

  test('blames a student after the pause has ended, and a rule at any time', () => {
    const byStudent = createInvariantHarness(mission, 'suspicion-earned', 2)
    byStudent.pause(10_000, 'A')
    byStudent.resume(20_000, 'A', 10_000)
    byStudent.deliver(20_000, 'A', 'B', heartbeat)
    byStudent.act(20_500, 'A', suspect('B'))
    expect(byStudent.verdicts).toHaveLength(1)
    const byRule = createInvariantHarness(mission, 'suspicion-earned', 2)
    startSlowFault(byRule, 5_000, 'A')
    byRule.deliver(20_000, 'A', 'B', heartbeat)
    byRule.emit(21_000, {
      before: [],
      because: [],
      kind: 'acted',
      node: 'A',
      action: suspect('B'),
      rule: 'suspect',
      message: null,
      request: null,
    })
    expect(byRule.verdicts).toHaveLength(1)
  })
})
