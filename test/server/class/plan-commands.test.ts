import { expect, test } from 'vitest'
import { Cluster } from '#server/round/cluster/cluster.ts'
import type { InitialPlan } from '#server/round/cluster/cluster-plans.ts'
import { initialPlanOf } from '#server/class/commands/plan-commands.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { Entry } from '#shared/recording/format.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { scenarios } from '#shared/missions/index.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { MissionStep, PlanStep } from '#shared/sim/model/plan.ts'

/**
 * Tests one cluster's fault plans with a fake clock and disk. The disk can be slow, and the cluster can be killed at
 * any time.
 */

const mission = scenarios['election'] as Mission
const header = (seed: number, durationMs: number) =>
  createHeader(
    mission,
    seed,
    createSettings(mission, seed, 5, durationMs, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot']),
    'Heron',
    1,
  )

class Life {
  readonly log: Entry[]
  readonly shown: Fact[] = []
  readonly cluster: Cluster
  wallMs = 0
  /** Writes that are not yet durable, in order. */
  #writes: { entry: Entry; settle(): void }[] = []

  constructor(
    seed: number,
    log: readonly Entry[],
    own: InitialPlan = { steps: mission.chaos, name: '', seed: null },
    durationMs = 300_000,
  ) {
    this.log = [...log]
    this.cluster = new Cluster(0, header(seed, durationMs), log, 1, own, {
      fact: fact => {
        this.shown.push(fact)
      },
      entry: entry => this.#write(entry, () => {}),
      due: input => this.enter(input),
    })
    this.cluster.pace.run(0)
  }

  #write(entry: Entry, settle: () => void): void {
    this.#writes.push({ entry, settle })
  }

  enter(input: Input): void {
    const { settle } = this.cluster.enqueue(input)
    this.#write({ t: 'input', input }, () => settle(true))
  }

  hasStartedPlan = false
  /** Starts the plan a second time, as an instructor would. */
  begin(): void {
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

  pass(ms: number): void {
    this.wallMs += ms
    this.cluster.advance(this.wallMs)
    this.cluster.markDisplayed(this.wallMs)
  }
}

const faultsOf = (facts: readonly Fact[]): string[] =>
  facts.flatMap(fact => (fact.kind === 'fault-started' ? [fact.fault] : []))

/** Returns the start times of the faults in an undisturbed round. */
function plannedOf(seed: number): number[] {
  const life = new Life(seed, [])
  while (!life.cluster.ended) {
    life.sync()
    life.pass(400)
  }
  return startsOf(life.shown)
}
const startsOf = (facts: readonly Fact[]): number[] =>
  facts.flatMap(fact => (fact.kind === 'fault-started' ? [fact.atMs] : []))

test('a restored cluster starts its faults at the same random times', () => {
  const chaos = [10_000, 40_000, 70_000].map((atMs): MissionStep => ({
    do: 'fault',
    atMs,
    jitterMs: 20_000,
    type: 'pause',
    params: { nodes: ['any'] },
    durationMs: 2_000,
  }))
  for (const seed of [1, 2, 3]) {
    const live = (log: readonly Entry[], untilMs: number): Life => {
      const life = new Life(seed, log, { steps: chaos, name: '', seed: null })
      while (life.cluster.nowMs < untilMs) {
        life.sync()
        life.pass(400)
      }
      return life
    }
    const drawn = missionSteps({ chaos }, seed, 300_000).map(({ atMs }) => atMs)
    expect(startsOf(live([], 100_000).shown)).toEqual(drawn)
    expect(startsOf(live(live([], 35_000).log, 100_000).shown)).toEqual(drawn)
  }
})

test("a cluster killed at any point of the mission's plan keeps its facts and runs each fault once", () => {
  for (let seed = 1; seed <= 60; seed++) {
    const draw = (what: string, n: number, min: number, max: number): number => drawBetween(seed, what, n, 0, min, max)
    // With even seeds, the cluster is killed within 40 ms of a planned fault, while the disk is slow.
    const planned = plannedOf(seed)[(seed >> 1) % mission.chaos.length] ?? 0
    const killedMs = seed % 2 === 0 ? planned + draw('near', 0, -40, 40) : draw('kill', 0, 1_000, 290_000)
    const before = new Life(seed, [])
    for (let n = 0; before.wallMs < killedMs; n++) {
      const far = killedMs - before.wallMs > 2_000
      if (far || draw('disk', n, 1, 3) === 1) before.sync()
      before.pass(far ? draw('far', n, 50, 400) : draw('ms', n, 1, 25))
    }
    const after = new Life(seed, before.log)
    expect(after.shown.slice(0, before.shown.length)).toEqual(before.shown)
    while (!after.cluster.ended) {
      after.sync()
      after.pass(400)
    }
    expect(faultsOf(after.shown), `seed ${seed}`).toEqual(['plan0', 'plan1', 'plan2', 'plan3'])
  }
})

test("the mission's plan repeats in a twelve-minute round and continues after a restore", () => {
  const durationMs = 720_000
  const own = initialPlanOf({
    round: 1,
    setUp: { scenario: mission.id, level: 'L2', clusterSize: 5 },
    durationMs,
    chaos: true,
    clusters: [],
  })
  const live = (life: Life, untilMs: number): void => {
    while (!life.cluster.ended && life.wallMs < untilMs) {
      life.sync()
      life.pass(400)
    }
  }
  for (const killedMs of [250_000, 365_000, 655_000]) {
    const before = new Life(3, [], own, durationMs)
    live(before, killedMs)
    const after = new Life(3, before.log, own, durationMs)
    expect(after.shown.slice(0, before.shown.length)).toEqual(before.shown)
    live(after, Infinity)
    expect(faultsOf(after.shown)).toEqual([
      'plan0',
      'plan1',
      'plan2',
      'plan3',
      'plan0-2',
      'plan1-2',
      'plan2-2',
      'plan3-2',
      'plan0-3',
      'plan1-3',
    ])
  }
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
    when: { kind: 'breach', claim: 'no-stale-serve' },
  },
  { do: 'fault', id: 'last', atMs: 90_000, type: 'hold', params: { from: ['all'], to: ['leader'] }, durationMs: 9_000 },
]
const own: InitialPlan = { steps, name: 'own', seed: 5 }

test('a cluster killed at any point of two conditional plans keeps its facts and runs each step once', () => {
  const names = ['own', 'p7'].flatMap(name => ['crash', 'cut', 'last', 'slow'].map(step => `${name}.${step}`))
  for (let seed = 1; seed <= 30; seed++) {
    const draw = (what: string, n: number, min: number, max: number): number => drawBetween(seed, what, n, 0, min, max)
    const killedMs = draw('kill', 0, 1_000, 200_000)
    const live = (life: Life, untilMs: () => boolean, ms: (n: number) => number): void => {
      for (let n = 0; !untilMs(); n++) {
        if (draw('disk', n, 1, 3) > 1) life.sync()
        life.pass(ms(n))
        const begun = life.log.some(entry => entry.t === 'input' && entry.input.kind === 'plan')
        if (!begun && !life.hasStartedPlan && life.cluster.nowMs >= 30_000) life.begin()
      }
    }
    const before = new Life(seed, [], own)
    live(
      before,
      () => before.wallMs >= killedMs,
      n => draw('ms', n, 1, 300),
    )
    const after = new Life(seed, before.log, own)
    expect(after.shown.slice(0, before.shown.length)).toEqual(before.shown)
    live(
      after,
      () => after.cluster.ended,
      () => 300,
    )
    expect(faultsOf(after.shown).toSorted(), `seed ${seed}, killed at ${killedMs} ms`).toEqual(names)
    const halts = after.log.flatMap(entry =>
      entry.t === 'input' && entry.input.kind === 'halt' ? [entry.input.step] : [],
    )
    expect(halts).toEqual(['own.plan3', 'p7.plan3'])
  }
})

test('a halt also cancels a fault that falls due while the halt is being persisted', () => {
  const [firstMs = 0] = plannedOf(1)
  for (const lateMs of [0, 1, 5, 30, 90]) {
    const life = new Life(1, [])
    while (life.wallMs < firstMs - 100) {
      life.sync()
      life.pass(50)
    }
    life.pass(99)
    life.enter({ kind: 'halt', atMs: life.cluster.nextTimestamp(life.wallMs - 20) })
    life.pass(lateMs)
    life.sync()
    for (let n = 0; n < 40; n++) {
      life.pass(50)
      life.sync()
    }
    expect(faultsOf(life.shown), `the disk took ${lateMs} ms`).toEqual([])
    // A restore, which reads the halt from the log, produces the same facts.
    expect(new Life(1, life.log).shown.slice(0, life.shown.length)).toEqual(life.shown)
  }
})

test('refuses to restore a log whose digest does not match', () => {
  const life = new Life(1, [])
  while (!life.cluster.ended && !life.log.some(entry => entry.t === 'digest')) {
    life.sync()
    life.pass(400)
  }
  expect(life.log.some(entry => entry.t === 'digest')).toBe(true)
  expect(new Life(1, life.log).shown.slice(0, life.shown.length)).toEqual(life.shown)
  const other = life.log.map((entry): Entry => (entry.t === 'digest' ? { ...entry, digest: '0'.repeat(16) } : entry))
  expect(() => new Life(1, other)).toThrow(/fact 999 or one before it is not what the log says/)
})

test('a step advances to the next event or planned input, skipping condition checks', () => {
  const waiting = (more: readonly PlanStep[]): Life => {
    const life = new Life(1, [], {
      steps: [
        {
          do: 'fault',
          atMs: 0,
          type: 'pause',
          params: { nodes: ['any'] },
          durationMs: 1_000,
          when: { kind: 'breach', claim: null },
        },
        ...more,
      ],
      name: 'own',
      seed: null,
    })
    life.sync()
    life.pass(10)
    return life
  }
  const nextMs = waiting([]).cluster.sim.nextAtMs() ?? 0
  expect(nextMs).toBeGreaterThan(1_000)
  expect(waiting([]).cluster.stepMs()).toBe(nextMs)
  expect(waiting([{ do: 'halt', atMs: 777 }]).cluster.stepMs()).toBe(777)
  // The condition is still checked on the way.
  expect(waiting([]).cluster.nextWallMs()).toBe(500)
})
