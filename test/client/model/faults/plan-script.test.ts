import { describe, expect, test } from 'vitest'
import { createClusterObserver } from '#client/model/cluster/observer.ts'
import { planFileName } from '#client/storage/save-file.ts'
import { buildPlanFromRound, pendingSteps } from '#client/model/faults/plan-edit.ts'
import { labelledFaults } from '#shared/describe/faults.ts'
import { faultGroupOf } from '#client/model/faults/form.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { encodePlan } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import { testPlanOf } from '../../../shared/missions/test-plans.ts'
import { playTestRound } from '../../../shared/missions/test-rounds.ts'

const election = missions['election'] as Mission
const ids = ['A', 'B', 'C', 'D', 'E']
const endMs = 300_000

function simulate(
  chaos: 'random' | 'default' | FaultPlan,
  seed = 4,
): { facts: Fact[]; observer: ReturnType<typeof createClusterObserver> } {
  const facts: Fact[] = []
  playTestRound(election, { seed, nodes: 5, durationMs: endMs, rules: 'good', chaos }, fact => facts.push(fact))
  const observer = createClusterObserver(ids, election)
  observer.add(facts)
  return { facts, observer }
}
const faultStarts = (facts: readonly Fact[]) =>
  facts
    .filter((fact): fact is FactOf<'fault-started'> => fact.kind === 'fault-started')
    .map(({ atMs, type, params, endsAtMs }) => ({ atMs, type, params, endsAtMs }))

describe('exportPlan', () => {
  test.each([4, 10, 34])('reproduces the same faults, nodes and durations after saving and loading: seed %i', seed => {
    const { facts, observer } = simulate('random', seed)
    const saved = buildPlanFromRound('Monday', 'election', observer.faults, [], endMs, endMs)
    const parsed = parsePlan(missions, encodePlan(saved), { mission: election, nodes: 5 })
    expect(parsed).toEqual({ ok: true, plan: saved })
    expect(faultStarts(facts).length).toBeGreaterThan(5)
    expect(faultStarts(simulate(saved, seed + 1).facts)).toEqual(faultStarts(facts))
  })
  test('exports the actual duration of a healed fault, and none for an open-ended one', () => {
    const base = { before: [], because: [] }
    const start = (n: number, fault: string): Fact => ({
      ...base,
      n,
      atMs: n * 1_000,
      kind: 'fault-started',
      node: null,
      fault,
      type: 'ring',
      params: {},
      endsAtMs: null,
      nodes: [],
      links: [],
    })
    const observer = createClusterObserver(ids, election)
    observer.add([
      start(1, 'h4'),
      start(2, 'h5'),
      { ...base, n: 3, atMs: 7_000, kind: 'fault-ended', node: null, fault: 'h4', type: 'ring', healed: true },
    ])
    expect(buildPlanFromRound('x', 'election', observer.faults, [], 9_000, endMs).steps).toEqual([
      { do: 'fault', id: 's1', atMs: 1_000, type: 'ring', params: {}, durationMs: 6_000 },
      { do: 'fault', id: 's2', atMs: 2_000, type: 'ring', params: {}, durationMs: null },
    ])
  })
  test('includes upcoming steps with absolute times, new ids and updated conditions', () => {
    const crash = (id: string, atMs: number, when?: Extract<PlanStep, { do: 'fault' }>['when']): PlanStep => ({
      do: 'fault',
      id,
      atMs,
      type: 'crash',
      params: { nodes: ['leader'] },
      durationMs: 5_000,
      ...(when === undefined ? {} : { when }),
    })
    const started: ActivePlan = {
      name: 'p7',
      fromMs: 10_000,
      seed: 9,
      steps: [
        crash('a', 1_000),
        crash('b', 2_000, { kind: 'after', fault: 'a', ms: 500 }),
        crash('c', 20_000, { kind: 'after', fault: 'b', ms: 500 }),
        crash('d', 3_000, { kind: 'after', fault: 'gone', ms: 1 }),
        { do: 'halt', atMs: 60_000 },
      ],
    }
    const base = { before: [], because: [] }
    const observer = createClusterObserver(ids, election)
    observer.add([
      {
        ...base,
        n: 0,
        atMs: 11_000,
        kind: 'fault-started',
        node: null,
        fault: 'p7.a',
        type: 'crash',
        params: { nodes: ['C'] },
        endsAtMs: 16_000,
        nodes: ['C'],
        links: [],
      },
    ])
    expect(pendingSteps([started], observer.faults, 12_500, endMs).map(({ id, atMs }) => [id, atMs])).toEqual([
      ['b', 12_000],
      ['d', 13_000],
      ['c', 30_000],
      ['plan4', 70_000],
    ])
    const saved = buildPlanFromRound('x', 'election', observer.faults, [started], 12_500, endMs)
    expect(saved.seed).toBe(9)
    expect(saved.steps).toEqual([
      { do: 'fault', id: 's1', atMs: 11_000, type: 'crash', params: { nodes: ['C'] }, durationMs: 5_000 },
      { ...crash('s2', 12_000, { kind: 'after', fault: 's1', ms: 500 }) },
      { ...crash('s4', 30_000, { kind: 'after', fault: 's2', ms: 500 }) },
      { do: 'halt', atMs: 70_000 },
    ])
    expect(parsePlan(missions, encodePlan(saved), { mission: election, nodes: 5 }).ok).toBe(true)
  })
  test("lists the mission's steps as upcoming until each has started", () => {
    const { observer } = simulate('default')
    const started = [{ name: '', steps: testPlanOf(election), seed: null, fromMs: 0 }]
    const pendingCounts = [0, 100_000, 200_000, endMs].map(
      nowMs =>
        pendingSteps(
          started,
          observer.faults.filter(fault => fault.startedMs <= nowMs),
          nowMs,
          endMs,
        ).length,
    )
    expect(pendingCounts[0]).toBe(testPlanOf(election).length)
    expect(pendingCounts).toEqual(pendingCounts.toSorted((a, b) => b - a))
    expect(pendingCounts[3]).toBe(0)
  })
  test('tracks two starts of the same plan separately', () => {
    const steps: PlanStep[] = [{ do: 'fault', id: 'a', atMs: 10_000, type: 'ring', params: {}, durationMs: 1_000 }]
    const observer = createClusterObserver(ids, election)
    const started = [
      { name: 'p7', fromMs: 0, steps, seed: null },
      { name: 'p8', fromMs: 5_000, steps, seed: null },
    ]
    observer.add([
      {
        before: [],
        because: [],
        n: 0,
        atMs: 10_000,
        kind: 'fault-started',
        node: null,
        fault: 'p7.a',
        type: 'ring',
        params: {},
        endsAtMs: 11_000,
        nodes: [],
        links: [],
      },
    ])
    expect(pendingSteps(started, observer.faults, 11_000, endMs).map(({ atMs }) => atMs)).toEqual([15_000])
  })
  test("computes a plan's file name", () => {
    expect(planFileName('Thursday group, round 1: Ähre')).toBe('thursday-group-round-1-ähre.plan.json')
    expect(planFileName('///')).toBe('netsplit.plan.json')
  })
})

test('the palette groups faults by what they affect', () => {
  // A new fault needs no entry here.
  const expected = {
    network: ['one-way'],
    messages: ['latency', 'loss', 'duplicate', 'reorder', 'adversary'],
    nodes: ['crash', 'power-cut', 'pause', 'slow-node'],
    clocks: ['clock-bump', 'clock-drift'],
  }
  const groups = Object.fromEntries(Object.entries(labelledFaults).map(([type, fault]) => [type, faultGroupOf(fault)]))
  for (const [group, types] of Object.entries(expected))
    for (const type of types) expect(groups[type], type).toBe(group)
})
