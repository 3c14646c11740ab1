import { expect, test } from 'vitest'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import type { InitialFaultPlan } from '#server/round/cluster/planned-inputs.ts'
import { initialPlanOf } from '#server/class/commands/plan-commands.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionStep, PlanStep } from '#shared/sim/model/plan.ts'
import { testPlanOf } from '../../shared/missions/test-plans.ts'
import { withPlan } from '../../shared/missions/test-rounds.ts'
import { restoreCluster } from '../harness/restore.ts'

/**
 * Tests one cluster's fault plans with a fake clock and disk. The disk can be slow, and the cluster can be killed at
 * any time.
 */

const mission = missions['election'] as Mission
const header = (seed: number, durationMs: number) =>
  createHeader(
    mission,
    seed,
    createSettings(mission, seed, 5, durationMs, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot']),
    'Heron',
    1,
  )

class ClusterRun {
  readonly log: RecordingEntry[]
  readonly facts: Fact[] = []
  readonly cluster: Cluster
  wallMs = 0
  /** Writes that are not yet durable, in order. */
  #writes: { entry: RecordingEntry; settle(): void }[] = []

  constructor(
    seed: number,
    log: readonly RecordingEntry[],
    initialPlan: InitialFaultPlan = { steps: testPlanOf(mission), name: '', seed: null },
    durationMs = 300_000,
  ) {
    this.log = [...log]
    this.cluster = restoreCluster(0, header(seed, durationMs), log, 1, initialPlan, {
      fact: fact => {
        this.facts.push(fact)
      },
      entry: entry => this.#write(entry, () => {}),
      due: input => this.enter(input),
    })
    this.cluster.pace.run(0)
  }

  #write(entry: RecordingEntry, settle: () => void): void {
    this.#writes.push({ entry, settle })
  }

  enter(input: Input): void {
    const { settle } = this.cluster.enqueue(input)
    this.#write({ t: 'input', input }, () => settle(true))
  }

  hasStartedPlan = false
  /** Starts the plan a second time, as an instructor would. */
  startPlan(): void {
    this.hasStartedPlan = true
    this.enter({ kind: 'plan', atMs: this.cluster.nextTimestamp(this.wallMs), id: 'p7', steps, seed: null })
  }

  /** Makes the pending writes durable and advances the watermark by 500 ms. */
  sync(): void {
    for (const { entry, settle } of this.#writes.splice(0)) {
      this.log.push(entry)
      settle()
    }
    const toMs = Math.floor(this.cluster.dueMs(this.wallMs)) + 500
    this.log.push({ t: 'watermark', toMs })
    this.cluster.durableMs = Math.max(this.cluster.durableMs, toMs)
  }

  runUntil(wallMs: number): void {
    while (!this.cluster.ended && this.wallMs < wallMs) {
      this.sync()
      this.advance(400)
    }
  }

  advance(ms: number): void {
    this.wallMs += ms
    this.cluster.advance(this.wallMs)
    this.cluster.markDisplayed(this.wallMs)
  }
}

const faultsOf = (facts: readonly Fact[]): string[] =>
  facts.flatMap(fact => (fact.kind === 'fault-started' ? [fact.fault] : []))

/** Returns the start times of the faults in an undisturbed round. */
function plannedFaultTimes(seed: number): number[] {
  const run = new ClusterRun(seed, [])
  while (!run.cluster.ended) {
    run.sync()
    run.advance(400)
  }
  return startsOf(run.facts)
}
const startsOf = (facts: readonly Fact[]): number[] =>
  facts.flatMap(fact => (fact.kind === 'fault-started' ? [fact.atMs] : []))

test('a restored cluster starts its faults at the same random times', () => {
  const faultPlan = [10_000, 40_000, 70_000].map((atMs): MissionStep => ({
    do: 'fault',
    atMs,
    jitterMs: 20_000,
    type: 'pause',
    params: { nodes: ['any'] },
    durationMs: 2_000,
  }))
  const planned = withPlan(mission, faultPlan)
  for (const seed of [1, 2, 3]) {
    const runUntil = (log: readonly RecordingEntry[], untilMs: number): ClusterRun => {
      const run = new ClusterRun(seed, log, { steps: faultPlan, name: '', seed: null })
      while (run.cluster.nowMs < untilMs) {
        run.sync()
        run.advance(400)
      }
      return run
    }
    const drawn = missionSteps(planned, seed, 300_000).map(({ atMs }) => atMs)
    expect(startsOf(runUntil([], 100_000).facts)).toEqual(drawn)
    expect(startsOf(runUntil(runUntil([], 35_000).log, 100_000).facts)).toEqual(drawn)
  }
})

test(
  "a cluster killed at any point of the mission's plan keeps its facts and runs each fault once",
  { tags: 'slow' },
  () => {
    for (let seed = 1; seed <= 60; seed++) {
      const draw = (what: string, n: number, min: number, max: number): number =>
        drawBetween(seed, what, n, 0, min, max)
      // With even seeds, the cluster is killed within 40 ms of a planned fault, while the disk is slow.
      const planned = plannedFaultTimes(seed)[(seed >> 1) % testPlanOf(mission).length] ?? 0
      const killedMs = seed % 2 === 0 ? planned + draw('near', 0, -40, 40) : draw('kill', 0, 1_000, 290_000)
      const before = new ClusterRun(seed, [])
      for (let n = 0; before.wallMs < killedMs; n++) {
        const far = killedMs - before.wallMs > 2_000
        if (far || draw('disk', n, 1, 3) === 1) before.sync()
        before.advance(far ? draw('far', n, 50, 400) : draw('ms', n, 1, 25))
      }
      const after = new ClusterRun(seed, before.log)
      expect(after.facts.slice(0, before.facts.length)).toEqual(before.facts)
      while (!after.cluster.ended) {
        after.sync()
        after.advance(400)
      }
      expect(faultsOf(after.facts), `seed ${seed}`).toEqual(['plan0', 'plan1', 'plan2'])
    }
  },
)

test("the mission's plan repeats in a twelve-minute round and continues after a restore", () => {
  const durationMs = 720_000
  const initialPlan = initialPlanOf({
    round: 1,
    setup: { missionId: mission.id, level: 'L2', clusterSize: 5 },
    durationMs,
    chaos: true,
    clusters: [],
  })
  const undisturbed = new ClusterRun(3, [], initialPlan, durationMs)
  undisturbed.runUntil(Infinity)
  expect(faultsOf(undisturbed.facts)).toEqual(expect.arrayContaining(['plan0', 'plan0-2', 'plan0-3']))
  for (const killedMs of [250_000, 365_000, 655_000]) {
    const before = new ClusterRun(3, [], initialPlan, durationMs)
    before.runUntil(killedMs)
    const after = new ClusterRun(3, before.log, initialPlan, durationMs)
    expect(after.facts.slice(0, before.facts.length)).toEqual(before.facts)
    after.runUntil(Infinity)
    expect(faultsOf(after.facts)).toEqual(faultsOf(undisturbed.facts))
  }
})

test('a stored round without a stage replays to the same facts, although it was played under another plan', () => {
  const setup = { missionId: mission.id, level: 'L2', clusterSize: 5 } as const
  const guidedPlan = initialPlanOf({ round: 1, setup, durationMs: 300_000, chaos: true, clusters: [] })
  const played = new ClusterRun(3, [])
  played.runUntil(Infinity)
  expect(new ClusterRun(3, played.log, guidedPlan).facts).toEqual(played.facts)
})

/** A plan with conditions and a halt step. It runs as the class's plan, and is started again manually after 30 s. */
const steps: readonly PlanStep[] = [
  {
    do: 'fault',
    id: 'cut',
    atMs: 8_000,
    type: 'partition',
    params: { side: ['half'] },
    durationMs: null,
    when: { kind: 'leader', forMs: 4_000 },
  },
  {
    do: 'fault',
    id: 'crash',
    atMs: 0,
    type: 'crash',
    params: { nodes: ['leader'] },
    durationMs: 6_000,
    when: { kind: 'after', fault: 'cut', ms: 5_000 },
  },
  {
    do: 'fault',
    id: 'slow',
    atMs: 20_000,
    type: 'slow-node',
    params: { nodes: ['any'], workMs: 900 },
    durationMs: null,
  },
  { do: 'halt', atMs: 70_000 },
  {
    do: 'fault',
    id: 'never',
    atMs: 0,
    type: 'pause',
    params: { nodes: ['all'] },
    durationMs: 5_000,
    when: { kind: 'violation', invariant: 'no-stale-serve' },
  },
  { do: 'fault', id: 'last', atMs: 90_000, type: 'hold', params: { from: ['all'], to: ['leader'] }, durationMs: 9_000 },
]
const initialPlan: InitialFaultPlan = { steps, name: 'own', seed: 5 }

test(
  'a cluster killed at any point of two conditional plans keeps its facts and runs each step once',
  { tags: 'slow' },
  () => {
    const names = ['own', 'p7'].flatMap(name => ['crash', 'cut', 'last', 'slow'].map(step => `${name}.${step}`))
    for (let seed = 1; seed <= 30; seed++) {
      const draw = (what: string, n: number, min: number, max: number): number =>
        drawBetween(seed, what, n, 0, min, max)
      const killedMs = draw('kill', 0, 1_000, 200_000)
      const runUntil = (run: ClusterRun, untilMs: () => boolean, ms: (n: number) => number): void => {
        for (let n = 0; !untilMs(); n++) {
          if (draw('disk', n, 1, 3) > 1) run.sync()
          run.advance(ms(n))
          const begun = run.log.some(entry => entry.t === 'input' && entry.input.kind === 'plan')
          if (!begun && !run.hasStartedPlan && run.cluster.nowMs >= 30_000) run.startPlan()
        }
      }
      const before = new ClusterRun(seed, [], initialPlan)
      runUntil(
        before,
        () => before.wallMs >= killedMs,
        n => draw('ms', n, 1, 300),
      )
      const after = new ClusterRun(seed, before.log, initialPlan)
      expect(after.facts.slice(0, before.facts.length)).toEqual(before.facts)
      runUntil(
        after,
        () => after.cluster.ended,
        () => 300,
      )
      expect(faultsOf(after.facts).toSorted(), `seed ${seed}, killed at ${killedMs} ms`).toEqual(names)
      const halts = after.log.flatMap(entry =>
        entry.t === 'input' && entry.input.kind === 'halt' ? [entry.input.step] : [],
      )
      expect(halts).toEqual(['own.plan3', 'p7.plan3'])
    }
  },
)

test('a halt also cancels a fault that falls due while the halt is being persisted', () => {
  const [firstMs = 0] = plannedFaultTimes(1)
  for (const lateMs of [0, 1, 5, 30, 90]) {
    const run = new ClusterRun(1, [])
    while (run.wallMs < firstMs - 100) {
      run.sync()
      run.advance(50)
    }
    run.advance(99)
    run.enter({ kind: 'halt', atMs: run.cluster.nextTimestamp(run.wallMs - 20) })
    run.advance(lateMs)
    run.sync()
    for (let n = 0; n < 40; n++) {
      run.advance(50)
      run.sync()
    }
    expect(faultsOf(run.facts), `the disk took ${lateMs} ms`).toEqual([])
    // A restore, which reads the halt from the log, produces the same facts.
    expect(new ClusterRun(1, run.log).facts.slice(0, run.facts.length)).toEqual(run.facts)
  }
})

test('refuses to restore a log whose digest does not match', () => {
  const run = new ClusterRun(1, [])
  while (!run.cluster.ended && !run.log.some(entry => entry.t === 'digest')) {
    run.sync()
    run.advance(400)
  }
  expect(run.log.some(entry => entry.t === 'digest')).toBe(true)
  expect(new ClusterRun(1, run.log).facts.slice(0, run.facts.length)).toEqual(run.facts)
  const other = run.log.map((entry): RecordingEntry =>
    entry.t === 'digest' ? { ...entry, digest: '0'.repeat(16) } : entry,
  )
  expect(() => new ClusterRun(1, other)).toThrow(/fact 999 or one before it is not what the log says/)
})

test('a step advances to the next event or planned input, skipping condition checks', () => {
  const waiting = (extraSteps: readonly PlanStep[]): ClusterRun => {
    const run = new ClusterRun(1, [], {
      steps: [
        {
          do: 'fault',
          atMs: 0,
          type: 'pause',
          params: { nodes: ['any'] },
          durationMs: 1_000,
          when: { kind: 'violation', invariant: null },
        },
        ...extraSteps,
      ],
      name: 'own',
      seed: null,
    })
    run.sync()
    run.advance(10)
    return run
  }
  const nextMs = waiting([]).cluster.sim.nextAtMs() ?? 0
  expect(nextMs).toBeGreaterThan(1_000)
  expect(waiting([]).cluster.stepMs()).toBe(nextMs)
  expect(waiting([{ do: 'halt', atMs: 777 }]).cluster.stepMs()).toBe(777)
  // The condition is still checked on the way.
  expect(waiting([]).cluster.nextWallMs()).toBe(500)
})
