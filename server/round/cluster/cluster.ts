import { faults } from '#shared/faults/index.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import type { Leaders } from '#shared/chaos/leaders.ts'
import { sceneOf } from '#shared/chaos/run-plan.ts'
import { watchQuality } from '#shared/analysis/decisions/decision-quality.ts'
import type { QualityWatch } from '#shared/analysis/decisions/decision-quality.ts'
import { inputsOf, lengthOf } from '#shared/recording/format.ts'
import type { Entry, Header } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { start } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { PlanBegun } from '#shared/wire/messages.ts'
import type { OwnPlan } from './cluster-plans.ts'
import { Digests } from './digests.ts'
import { Footprint } from './footprint.ts'
import { runThrough } from '#shared/recording/run-steps.ts'
import { PlannedInputs } from './planned-inputs.ts'
import { hasUsedShare } from './replay-share.ts'
import { ArrivalDelays, LATE_WALL_MS_MAX } from './arrival-delay.ts'
import { Pace } from '#shared/classroom/sim-clock.ts'
import { drawnSteps } from '#shared/chaos/mission-plan.ts'

/**
 * How far ahead of now an input is stamped, in wall ms: about what the disk needs, so that deliveries due meanwhile are
 * not held up by it. While the world stands still there is nothing to hold up, and no lead.
 */
const INPUT_LEAD_WALL_MS = 12
/** One step of a replay runs the world for at most so long, in simulated ms. */
const REPLAY_STEP_MS = 1_000

/** Is handed the steps that bring a cluster to where its log ends. It is not to be used before all are taken. */
export type Replayer = (steps: Generator<void, void, void>) => void

interface Waiting {
  readonly input: Input
  durable: boolean
}
type Sent = Extract<Fact, { kind: 'sent' }>

export interface ClusterEvents {
  /** As it happens, in the past too: `cluster` may not be ready yet but for its world. */
  fact(fact: Fact, cluster: Cluster): void
  /** To be appended to the log, without haste: it says nothing that could not be reckoned again. */
  entry(entry: Entry): void
  /** The time of a planned input has come: it is to be entered at exactly this time. */
  due(input: Input): void
}

/**
 * One cluster of a round: its simulation, and what it may do when.
 *
 * Nothing is shown that the disk does not know. Let T be the time to which the simulation has run. Inputs are stamped
 * with a time of at least T and of at least that of the one before, wait in that order, and the simulation runs neither
 * past the first one that waits, nor past `durableMs`, the durable watermark; an input is applied once it is durable
 * and its time has come. So whatever was shown follows from durable inputs stamped at most T, and every other input in
 * the log is stamped T or later and was logged after them. A restored cluster applies all inputs of the log in order,
 * then runs to the watermark, which is at least T: the facts that had been shown are the first of its facts. That a
 * watermark of 5,000 may stand in the log before an input at 4,900 makes no difference: watermarks are looked at after
 * the inputs, and running to a time in more steps changes nothing.
 */
export class Cluster {
  readonly index: number
  readonly header: Header
  readonly scenario: Scenario
  readonly sim: Simulation
  readonly pace: Pace
  readonly facts: Fact[] = []
  readonly footprint = new Footprint()
  /** The world may run to here; what runs past it after a kill nobody knows about. */
  durableMs: SimMs = 0
  #waiting: Waiting[] = []
  readonly #planned: PlannedInputs
  /** Whom the plans aim at. */
  readonly #leaders: Leaders
  /** The moments that were marked, in order; another list whenever there is one more. */
  marks: readonly SimMs[] = []
  /** How the decisions of students were, folded on as facts come. */
  readonly quality: QualityWatch
  /** How many actions students took, by seat. */
  readonly #moves: number[]
  readonly #delays = new ArrivalDelays()
  /** What was sent since `shown` was last called. */
  #unshown: Sent[] = []
  readonly #digests: Digests
  #events: ClusterEvents

  /**
   * Restores what `entries` says, which are those of the log; none for a new round. Paused. Facts of the past go to
   * `events.fact` too. Throws when a digest of the log differs: better no round than one that takes back what was
   * shown. `replayer`: for a long log, which is better not replayed in one go; then its steps throw.
   */
  constructor(
    index: number,
    header: Header,
    entries: readonly Entry[],
    speed: number,
    plan: OwnPlan,
    events: ClusterEvents,
    replayer: Replayer = runThrough,
  ) {
    const scenario = scenarios[header.scenario]
    assert(scenario !== undefined, `there is no mission ${header.scenario}`)
    this.index = index
    this.header = header
    this.scenario = scenario
    this.#events = events
    this.#moves = header.nodes.map(() => 0)
    this.#planned = new PlannedInputs(
      { ...plan, steps: drawnSteps(plan.steps, header.seed) },
      header.settings.durationMs,
    )
    this.#digests = new Digests(entries)
    this.#leaders = watchLeaders(scenario)
    this.quality = watchQuality(scenario, () => this.sim)
    this.sim = start({ scenario, faults, sink: fact => this.#take(fact) }, header.seed, header.settings)
    const inputs = inputsOf({ entries })
    this.pace = new Pace(0, inputs.findLast(input => input.kind === 'speed')?.speed ?? speed)
    for (const entry of entries) if (entry.t === 'watermark') this.durableMs = Math.max(this.durableMs, entry.toMs)
    this.durableMs = Math.min(this.durableMs, lengthOf({ header, entries }))
    replayer(this.#replay(inputs))
  }

  *#replay(inputs: readonly Input[]): Generator<void, void, void> {
    for (const input of inputs) {
      while (!this.ended && this.#planned.nextLookMs() <= input.atMs) {
        yield* this.#approach(this.#planned.nextLookMs())
        this.#look()
      }
      yield* this.#approach(input.atMs)
      this.#apply(input)
    }
    // Where a plan puts something in that is not in the log the world stood still: it would have waited for the disk.
    const owes = (): boolean => this.#planned.owes(this.nowMs)
    while (!this.ended && !owes() && this.#planned.nextLookMs() <= this.durableMs) {
      yield* this.#approach(this.#planned.nextLookMs())
      this.#look()
    }
    if (!owes() && this.durableMs >= this.nowMs) {
      yield* this.#approach(this.durableMs)
      this.sim.runUntil(this.durableMs)
    }
    this.#unshown = []
    this.pace.set(this.nowMs, 0)
  }

  /** Runs the world until `atMs` is no more than one step away. */
  *#approach(atMs: SimMs): Generator<void, void, void> {
    yield
    while (!this.ended && this.nowMs + REPLAY_STEP_MS < atMs) {
      this.sim.runUntil(this.nowMs + REPLAY_STEP_MS)
      yield
    }
  }

  get nowMs(): SimMs {
    return this.sim.world.nowMs
  }
  get ended(): boolean {
    return this.sim.world.ended
  }
  /** How long its round lasts, with every extension that the disk knows. */
  get durationMs(): SimMs {
    let ms = this.#planned.durationMs
    for (const { input, durable } of this.#waiting)
      if (durable && input.kind === 'extend') ms = Math.max(ms, input.toMs)
    return ms
  }
  /** Whether it has ended, or its end has its place in the order already. */
  get isEnding(): boolean {
    return this.ended || this.#waiting.some(({ input }) => input.kind === 'end')
  }
  /** The plans that nobody called off; another list whenever it differs. */
  get plans(): readonly PlanBegun[] {
    return this.#planned.plans.begun
  }

  /** Plans that have something left to do here, with those that begin once they are written down. */
  get plansRunning(): number {
    return (
      this.#planned.plans.running +
      this.#waiting.filter(({ input }) => input.kind === 'plan' && input.steps.length > 0).length
    )
  }

  /** Whether more actions of this seat would cost the replay the rest of the round. */
  isFullFor(seat: number): boolean {
    const leftMs = this.durationMs - this.nowMs
    return hasUsedShare({ facts: this.facts.length, moves: this.#moves, leftMs }, seat)
  }

  /**
   * Lets the plans look at the cluster at their next time. That depends on nothing but the inputs, so that a restored
   * cluster finds the same.
   */
  #look(): void {
    this.sim.runUntil(Math.max(this.nowMs, this.#planned.nextLookMs()))
    this.#planned.look(sceneOf(this.sim, this.#leaders))
  }

  #apply(input: Input): void {
    this.sim.submit(input)
    this.#planned.took(input)
    if (input.kind === 'act') this.#moves[input.seat] = (this.#moves[input.seat] ?? 0) + 1
    if (input.kind === 'bookmark') this.marks = [...this.marks, input.atMs]
  }

  #take(fact: Fact): void {
    this.facts.push(fact)
    this.footprint.take(fact)
    this.#leaders.take(fact)
    this.quality.take(fact)
    if (fact.kind === 'sent' && fact.arrivals.length > 0) this.#unshown.push(fact)
    this.#digests.check(fact.n, () => this.sim.digest())
    if (this.#digests.isDue(fact.n)) this.#events.entry({ t: 'digest', fact: fact.n, digest: this.sim.digest() })
    this.#events.fact(fact, this)
  }

  /** Puts a planned input back whose entry the disk refused: it comes as soon as it can. */
  replan(input: Input): void {
    this.#planned.putBack(input)
  }

  /** The time for an input that arrives now: never before anything that was shown or that waits. */
  stamp(wallMs: number): SimMs {
    const lead = this.pace.running ? INPUT_LEAD_WALL_MS * this.pace.speed : 0
    const last = this.#waiting.at(-1)?.input.atMs ?? 0
    return Math.max(this.nowMs, last, Math.min(this.#planned.durationMs, Math.floor(this.dueMs(wallMs) + lead)))
  }

  /**
   * Gives an input its place in the order. The world waits at `input.atMs` until `settle` says that it is durable, or
   * is not going to be.
   */
  prepare(input: Input): { settle(durable: boolean): void } {
    const waiting: Waiting = { input, durable: false }
    this.#waiting.push(waiting)
    return {
      settle: durable => {
        if (durable) waiting.durable = true
        else this.#waiting = this.#waiting.filter(one => one !== waiting)
      },
    }
  }

  /**
   * Stands still from now on: where the disk lets it be, and not before an input that is stamped already, which would
   * else wait for time to go on.
   */
  standStill(wallMs: number): void {
    this.#delays.clear()
    this.pace.pause(wallMs)
    const shown = Math.min(this.pace.at(wallMs), this.durableMs)
    this.pace.set(Math.max(this.nowMs, shown, this.#waiting.at(-1)?.input.atMs ?? 0), wallMs)
  }

  /** Does all that may be done by now, and never anything before its time. */
  advance(wallMs: number): void {
    this.#forgiveStall(wallMs)
    const target = this.#delays.limit(Math.floor(this.pace.at(wallMs)), wallMs, this.pace)
    while (!this.ended) {
      const first = this.#waiting[0]
      const isFirstDue = first !== undefined && first.durable && first.input.atMs <= target
      const owes = this.#planned.owes(this.nowMs)
      const limit = isFirstDue
        ? first.input.atMs
        : Math.min(target, this.durableMs, first?.input.atMs ?? Infinity, owes ? this.nowMs : Infinity)
      if (this.#planned.nextLookMs() <= limit && (isFirstDue || !owes)) this.#look()
      else if (isFirstDue) {
        this.#waiting.shift()
        this.#apply(first.input)
      } else {
        // At this very moment too: what an input set free is due at once, in a pause as well.
        if (limit >= this.nowMs) this.sim.runUntil(limit)
        if (this.#waiting.length > 0 || !this.#planned.owes(this.nowMs)) break
        // What is entered has its place at once, so the loop ends with the next round.
        for (const input of this.#planned.take(this.nowMs)) this.#events.due({ ...input, atMs: this.nowMs })
      }
    }
    if (this.ended) this.#waiting = []
    else if (
      this.pace.running &&
      target - this.nowMs > LATE_WALL_MS_MAX * this.pace.speed &&
      this.#waitsForDisk(target)
    ) {
      this.pace.set(this.nowMs, wallMs)
      // All that is under way is later by more than any delay now.
      this.#delays.clear()
    }
  }

  /**
   * The server stood still for long, and what was due is late by more than any delay: the time is not made up for, or
   * all that is under way would seem to travel faster than was drawn.
   */
  #forgiveStall(wallMs: number): void {
    if (!this.pace.running) return
    const dueWallMs = this.nextWallMs()
    if (wallMs - dueWallMs > LATE_WALL_MS_MAX) this.pace.set(this.pace.at(dueWallMs), wallMs)
  }

  /**
   * The pages were told of all that `advance` did, by now: what was sent is under way from now on for those who watch.
   */
  shown(wallMs: number): void {
    if (this.pace.running) {
      for (const { atMs, arrivals } of this.#unshown) {
        this.#delays.add(
          wallMs - this.pace.wallAt(atMs),
          arrivals.map(arrival => atMs + arrival).filter(arrivalMs => arrivalMs > this.nowMs),
        )
      }
    }
    this.#unshown = []
  }

  /** Whether the disk is what keeps the world from `target`. */
  #waitsForDisk(target: SimMs): boolean {
    return this.durableMs < target || this.#waiting.some(one => !one.durable)
  }

  /**
   * The next wall time at which `advance` has something to do; Infinity while it only waits for the disk, or stands
   * still.
   */
  nextWallMs(): number {
    if (this.ended) return Infinity
    const first = this.#waiting[0]
    const own = Math.min(
      this.sim.nextAtMs() ?? Infinity,
      first === undefined ? (this.#planned.nextAtMs(this.nowMs) ?? Infinity) : Infinity,
    )
    const next = own <= Math.min(this.durableMs, first?.input.atMs ?? Infinity) ? own : Infinity
    const soonest = first?.durable === true ? Math.min(next, first.input.atMs) : next
    return soonest === Infinity ? Infinity : this.#delays.wallAt(soonest, this.pace)
  }

  /**
   * Where a step leads: to the next event or planned input, past looks for a condition; null when the round is over.
   */
  stepMs(): SimMs | null {
    if (this.ended) return null
    return Math.max(
      this.nowMs,
      Math.min(this.sim.nextAtMs() ?? Infinity, this.#planned.nextStepMs(this.nowMs) ?? Infinity),
    )
  }

  /**
   * The time that it should be, had the world not to wait for the disk; once it waits for long, the time that it is.
   */
  dueMs(wallMs: number): number {
    const due = this.pace.at(wallMs)
    return due - this.durableMs > LATE_WALL_MS_MAX * this.pace.speed ? Math.max(this.nowMs, this.durableMs) : due
  }

  /** What the cluster's clock shows the instructor: never more than the disk knows. */
  shownMs(wallMs: number): SimMs {
    return this.ended ? this.nowMs : Math.max(this.nowMs, Math.min(Math.floor(this.pace.at(wallMs)), this.durableMs))
  }
}
