import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { POLL_INTERVAL_MS, RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { PlanInput, PlanContext } from '#shared/chaos/plan-runner.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { NodeId } from '#shared/sim/model/types.ts'

const ids: readonly NodeId[] = ['A', 'B', 'C', 'D', 'E']

const partitionAt = (atMs: number, overrides: Partial<PlannedFault> = {}): PlannedFault => ({
  do: 'fault',
  atMs,
  type: 'partition',
  params: { side: ['leader'] },
  durationMs: 10_000,
  ...overrides,
})
const conditionalStep = (atMs: number, when: PlanCondition, id = 'waits'): PlannedFault =>
  partitionAt(atMs, { id, when })

interface FakeWorld {
  leader?(atMs: number): NodeId | null
  violations?(atMs: number): { [invariant: string]: string[] }
  seed?: number
  /** The faults that are active at the start. */
  active?: { id: string; endsAtMs: number }[]
}

/**
 * Runs a plan against a fake world, in which the leader and the violations are functions of time and each fault stays
 * active for its duration.
 */
function play(
  plan: RunningPlan,
  untilMs: number,
  { leader = () => 'A', violations = () => ({}), seed = 1, active = [] }: FakeWorld = {},
): PlanInput[] {
  const submitted: PlanInput[] = []
  for (let atMs = plan.nextAtMs(); atMs !== null && atMs <= untilMs; atMs = plan.nextAtMs()) {
    const nowMs = atMs
    active = active.filter(item => item.endsAtMs > nowMs)
    const context = {
      ids,
      leader: leader(nowMs),
      world: {
        nowMs,
        seed,
        violations: violations(nowMs),
        faults: active as unknown as PlanContext['world']['faults'],
      },
    }
    for (const input of plan.poll(context)) {
      submitted.push(input)
      if (input.kind === 'halt') active = []
      else active.push({ id: input.id, endsAtMs: input.durationMs === null ? Infinity : nowMs + input.durationMs })
      plan.markApplied(input)
    }
  }
  return submitted
}
const startTimes = (submitted: readonly PlanInput[]): [string, number][] =>
  submitted.map(item => [item.kind === 'fault' ? item.id : `halt ${item.step}`, item.atMs])

describe('a conditional step', () => {
  test('waits until it is due and there has been a leader for the given time', () => {
    const leader = (atMs: number): NodeId | null => (atMs < 3_000 || (atMs >= 6_000 && atMs < 7_000) ? null : 'B')
    expect(
      startTimes(play(new RunningPlan([conditionalStep(1_000, { kind: 'leader', forMs: 5_000 })]), 60_000, { leader })),
    ).toEqual([['waits', 12_000]])
    // Time as leader before the step is due counts too.
    expect(
      startTimes(
        play(new RunningPlan([conditionalStep(20_000, { kind: 'leader', forMs: 5_000 })]), 60_000, { leader }),
      ),
    ).toEqual([['waits', 20_000]])
    expect(
      startTimes(play(new RunningPlan([conditionalStep(0, { kind: 'leader', forMs: 0 })]), 60_000, { leader })),
    ).toEqual([['waits', 3_000]])
  })

  test('waits until there has been no leader for the given time', () => {
    const leader = (atMs: number): NodeId | null => (atMs >= 4_000 && atMs < 9_000 ? null : 'C')
    expect(
      startTimes(
        play(new RunningPlan([conditionalStep(1_000, { kind: 'no-leader', forMs: 3_000 })]), 60_000, { leader }),
      ),
    ).toEqual([['waits', 7_000]])
    expect(
      startTimes(
        play(new RunningPlan([conditionalStep(1_000, { kind: 'no-leader', forMs: 8_000 })]), 60_000, { leader }),
      ),
    ).toEqual([])
  })

  test("waits for the given time after another step's fault has ended", () => {
    const steps = [
      partitionAt(2_000, { id: 'first' }),
      conditionalStep(0, { kind: 'after', fault: 'first', ms: 4_000 }, 'second'),
      conditionalStep(0, { kind: 'after', fault: 'second', ms: 0 }, 'third'),
    ]
    expect(startTimes(play(new RunningPlan(steps), 60_000))).toEqual([
      ['first', 2_000],
      ['second', 16_000],
      ['third', 26_000],
    ])
    // A halt also ends the fault, which the next poll detects.
    expect(startTimes(play(new RunningPlan([...steps, { do: 'halt', atMs: 5_000 }]), 12_000))).toEqual([
      ['first', 2_000],
      ['halt plan3', 5_000],
      ['second', 9_500],
    ])
    const never = [
      conditionalStep(0, { kind: 'no-leader', forMs: 0 }, 'first'),
      conditionalStep(0, { kind: 'after', fault: 'first', ms: 0 }, 'second'),
    ]
    expect(startTimes(play(new RunningPlan(never), 60_000))).toEqual([])
  })

  test('waits for a violation of a given invariant, or of any', () => {
    const violations = (atMs: number): { [invariant: string]: string[] } => ({
      ...(atMs >= 4_000 ? { 'one-vote': ['A 3'] } : {}),
      ...(atMs >= 8_200 ? { 'one-leader': ['3'] } : {}),
      safe: [],
    })
    const invariants = [null, 'one-vote', 'one-leader', 'safe'].map((invariant, n) =>
      conditionalStep(1_000, { kind: 'violation', invariant }, `w${n}`),
    )
    expect(startTimes(play(new RunningPlan(invariants), 60_000, { violations }))).toEqual([
      ['w0', 4_000],
      ['w1', 4_000],
      ['w2', 8_500],
    ])
  })

  test('is skipped if its condition never holds, without blocking later steps', () => {
    const plan = new RunningPlan([conditionalStep(1_000, { kind: 'no-leader', forMs: 0 }), partitionAt(5_000)])
    expect(startTimes(play(plan, 60_000))).toEqual([['plan1', 5_000]])
    expect(plan.nextStepMs()).toBeNull()
    expect(plan.nextAtMs()).toBe(60_000 + POLL_INTERVAL_MS)
  })
})

describe('steps of 10 s that pile up until there is a leader at 50 s', () => {
  const leader = (atMs: number): NodeId | null => (atMs < 50_000 ? null : 'B')
  const stepsAt = (...timesMs: number[]) =>
    timesMs.map(atMs => partitionAt(atMs, { when: { kind: 'leader', forMs: 0 } }))

  test.each([
    ['start one at a time', stepsAt(0, 20_000, 40_000), [50_000, 60_000, 70_000]],
    ['start together if they have the same time', stepsAt(0, 0, 20_000, 20_000), [50_000, 50_000, 60_000, 60_000]],
    ['overlap as far as the plan says', stepsAt(0, 4_000), [50_000, 54_000]],
    [
      'take turns even if they need the leader for different times',
      [conditionalStep(0, { kind: 'leader', forMs: 2_000 }), ...stepsAt(20_000)],
      [50_000, 60_000],
    ],
    [
      'do not wait for a step with another condition',
      [...stepsAt(0), conditionalStep(45_000, { kind: 'no-leader', forMs: 0 })],
      [45_000, 50_000],
    ],
  ])('%s', (_title, steps, startsMs) => {
    expect(play(new RunningPlan(steps), 90_000, { leader }).map(({ atMs }) => atMs)).toEqual(startsMs)
  })

  test('wait for a fault that a resumed plan knows only from the recording', () => {
    const steps = stepsAt(0, 20_000)
    const resumed = new RunningPlan(steps)
    for (const input of play(new RunningPlan(steps), 50_000, { leader })) resumed.markApplied(input)
    const active = [{ id: 'plan0', endsAtMs: 60_000 }]
    expect(startTimes(play(resumed, 90_000, { leader, active }))).toEqual([['plan1', 60_000]])
  })
})

describe('RunningPlan', () => {
  test('runs simultaneous steps, including halts, in plan order', () => {
    const steps: PlanStep[] = [
      partitionAt(9_000, { id: 'late' }),
      partitionAt(5_000, { id: 'b' }),
      { do: 'halt', atMs: 5_000 },
      partitionAt(5_000, { id: 'a' }),
      conditionalStep(5_000, { kind: 'leader', forMs: 0 }, 'c'),
    ]
    expect(startTimes(play(new RunningPlan(steps), 60_000))).toEqual([
      ['b', 5_000],
      ['halt plan2', 5_000],
      ['a', 5_000],
      ['c', 5_000],
      ['late', 9_000],
    ])
  })

  test('resolves selectors when the step runs, using the first node if there is no leader', () => {
    const leader = (atMs: number): NodeId | null => (atMs < 4_000 ? 'B' : atMs < 8_000 ? 'D' : null)
    const submitted = play(
      new RunningPlan([
        partitionAt(1_000),
        partitionAt(5_000),
        partitionAt(9_000),
        partitionAt(10_000, { params: { side: ['C', 'A'] } }),
      ]),
      60_000,
      { leader },
    )
    expect(submitted.map(item => (item.kind === 'fault' ? item.params : null))).toEqual([
      { side: ['B'] },
      { side: ['D'] },
      { side: ['A'] },
      { side: ['A', 'C'] },
    ])
  })

  test("uses the plan's seed if it has one, otherwise the round's", () => {
    const half = (seed: number | null, round: number): string =>
      JSON.stringify(
        play(new RunningPlan([partitionAt(1_000, { params: { side: ['half'] } })], { seed }), 5_000, { seed: round }),
      )
    const rounds = Array.from({ length: 12 }, (_, n) => n + 1)
    expect(new Set(rounds.map(round => half(7, round))).size).toBe(1)
    expect(new Set(rounds.map(round => half(null, round))).size).toBeGreaterThan(3)
    expect(new Set(rounds.map(seed => half(seed, 1))).size).toBeGreaterThan(3)
  })

  test('offsets times by its start time and prefixes ids with its name, also in conditions', () => {
    const steps = [
      partitionAt(0, { id: 'x' }),
      conditionalStep(0, { kind: 'after', fault: 'x', ms: 1_000 }, 'y'),
      { do: 'halt', atMs: 60_000 } as const,
    ]
    expect(startTimes(play(new RunningPlan(steps, { name: 'p4', fromMs: 30_100 }), 200_000))).toEqual([
      ['p4.x', 30_100],
      ['p4.y', 41_100],
      ['halt p4.plan2', 90_100],
    ])
    // Inputs of another plan with the same step ids are ignored.
    const other = new RunningPlan(steps, { name: 'p5', fromMs: 0 })
    for (const input of play(new RunningPlan(steps, { name: 'p4' }), 200_000)) other.markApplied(input)
    expect(startTimes(play(other, 5_000))).toEqual([['p5.x', 0]])
  })

  test('throws if two steps have the same id', () => {
    expect(() => new RunningPlan([partitionAt(1, { id: 'plan1' }), partitionAt(2)])).toThrow(/must have unique names/)
  })
})

const mission = missions['election'] as Mission
const DURATION_MS = 200_000
const STEPS: readonly PlanStep[] = [
  partitionAt(20_000, { id: 'cut', when: { kind: 'leader', forMs: 6_000 }, durationMs: 25_000 }),
  {
    do: 'fault',
    id: 'crash',
    atMs: 0,
    type: 'crash',
    params: { nodes: ['leader'] },
    durationMs: 9_000,
    when: { kind: 'after', fault: 'cut', ms: 7_000 },
  },
  {
    do: 'fault',
    id: 'lonely',
    atMs: 5_000,
    type: 'pause',
    params: { nodes: ['any'] },
    durationMs: 4_000,
    when: { kind: 'no-leader', forMs: 11_000 },
  },
  { do: 'fault', atMs: 50_333, type: 'loss', params: { from: ['half'], to: ['leader'], share: 40 }, durationMs: null },
  { do: 'halt', atMs: 90_250 },
  partitionAt(120_000, { when: { kind: 'leader', forMs: 20_000 } }),
]

/**
 * Runs a real cluster with `STEPS`, restoring it from the inputs that were persisted before `killedMs`. `replaysPolls`
 * sets whether the polls before that time are repeated.
 */
function playCluster(seed: number, persisted: readonly Input[] = [], killedMs = 0, replaysPolls = true): Input[] {
  const settings = headlessRoundSettings(mission, {
    seed,
    nodes: 5,
    durationMs: DURATION_MS,
    rules: 'good',
    chaos: 'none',
  })
  const leaders = watchLeaders(mission)
  const sim = startSimulation({ mission, faults, sink: fact => leaders.onFact(fact) }, seed, settings)
  const plan = new RunningPlan(STEPS)
  const inputs: Input[] = []
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.markApplied(input)
  }
  const replayPolls = (toMs: number): void => {
    for (let atMs = plan.nextAtMs(); replaysPolls && atMs !== null && atMs <= toMs; atMs = plan.nextAtMs()) {
      sim.runUntil(atMs)
      // The resulting inputs are already persisted.
      plan.poll(planContextOf(sim, leaders))
    }
  }
  for (const input of persisted) {
    replayPolls(input.atMs)
    submit(input)
  }
  replayPolls(killedMs)
  sim.runUntil(killedMs)
  for (let atMs = plan.nextAtMs(); atMs !== null && atMs < DURATION_MS; atMs = plan.nextAtMs()) {
    if (atMs > sim.world.nowMs) sim.runUntil(atMs)
    for (const input of plan.poll(planContextOf(sim, leaders))) submit(input)
  }
  return inputs
}

describe('a plan restored from a recording', { tags: 'slow' }, () => {
  test('produces the same inputs at the same times, wherever it was interrupted', () => {
    let differing = 0
    const seenIds = new Set<string>()
    for (let seed = 1; seed <= 25; seed++) {
      const uninterrupted = playCluster(seed)
      for (const input of uninterrupted) seenIds.add(input.kind === 'fault' ? input.id : input.kind)
      for (let kill = 0; kill < 3; kill++) {
        const killedMs = drawBetween(seed, 'kill', kill, 0, 1_000, DURATION_MS - 1_000)
        const persisted = uninterrupted.filter(input => input.atMs <= killedMs)
        expect(playCluster(seed, persisted, killedMs), `seed ${seed}, killed at ${killedMs} ms`).toEqual(uninterrupted)
        if (
          differing <= 5 &&
          JSON.stringify(playCluster(seed, persisted, killedMs, false)) !== JSON.stringify(uninterrupted)
        )
          differing++
      }
    }
    expect([...seenIds].toSorted()).toEqual(['crash', 'cut', 'halt', 'lonely', 'plan3', 'plan5'])
    // Without repeating the polls the inputs differ, because conditions start timing again.
    expect(differing).toBeGreaterThan(5)
  })
})

describe("a step that names another's nodes", () => {
  const split = partitionAt(5_000, { id: 'split', params: { side: ['leaders-minority'] } })
  const crash = partitionAt(1_000, { id: 'crash', type: 'crash', params: { nodes: ['split.side'] } })
  const nodesOf = (inputs: readonly PlanInput[]) =>
    inputs.map(input => input.kind === 'fault' && Object.values(input.params!).join())

  test('waits for that step, and hits the same nodes under another leader', () => {
    const inputs = play(new RunningPlan([split, crash]), 9_000, { leader: atMs => (atMs <= 5_000 ? 'B' : 'E') })
    expect(startTimes(inputs).map(([id]) => id)).toEqual(['split', 'crash'])
    expect(nodesOf(inputs)[1]).toBe(nodesOf(inputs)[0])
  })

  test('finds them in the recording after a restart', () => {
    const plan = new RunningPlan([split, crash], { name: 'own' })
    plan.markApplied({
      kind: 'fault',
      atMs: 0,
      id: 'own.split',
      type: 'partition',
      params: { side: ['D'] },
      durationMs: 1,
    })
    expect(nodesOf(play(plan, 9_000))).toEqual(['D'])
  })

  test('is cancelled with that step, unlike the other steps', () => {
    const plan = new RunningPlan([split, crash, partitionAt(8_000, { id: 'other' })])
    plan.markApplied({ kind: 'cancel-fault', atMs: 0, id: 'split' })
    expect([plan.cancelledIds, startTimes(play(plan, 9_000))]).toEqual([['split', 'crash'], [['other', 8_000]]])
  })
})
