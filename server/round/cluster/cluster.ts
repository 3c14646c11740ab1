import { isDeepStrictEqual, missions } from '#platform'
import { faults } from '#shared/faults/index.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import type { LeaderWatcher } from '#shared/chaos/leaders.ts'
import type { ClusterSituation } from '#shared/chaos/counterparts.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { roundMetricsOf } from '#shared/analysis/stored-metrics.ts'
import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import { inputsOf, plannedDurationMs, DigestVerifier } from '#shared/recording/format.ts'
import type { Recording, RecordingEntry, RecordingHeader } from '#shared/recording/format.ts'
import { assert, fail } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FaultRef } from '#shared/faults/effects.ts'
import type { ActiveFault } from '#shared/sim/model/world.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { GRACE_MS } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startRecordedSimulation } from '#shared/recording/header.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { InitialFaultPlan } from './planned-inputs.ts'
import { PlannedInputs } from './planned-inputs.ts'
import { hasUsedFactShare } from './fact-budget.ts'
import { ArrivalDelays } from './arrival-delay.ts'
import { SimClock } from '#shared/classroom/sim-clock.ts'
import { jitterSteps } from '#shared/chaos/mission-plan.ts'
import type { Disk } from '#shared/sim/engine/disk.ts'

/**
 * How far ahead of the current time an input is timestamped. It is about one disk write, so that the write does not
 * hold up deliveries that fall due meanwhile. A paused round uses no lead.
 */
const INPUT_LEAD_WALL_MS = 12
/** Maximum simulated time that one step of a replay covers. */
const REPLAY_STEP_MS = 1_000
/**
 * The largest lag that a cluster catches up on, after a wait for the processor or the disk. Only the excess is skipped.
 * See docs/decisions/47-the-server-catches-up.md.
 */
const CATCH_UP_WALL_MS_MAX = 1_000

type PendingFault = FaultRef & Pick<ActiveFault, 'id' | 'startedMs' | 'endsAtMs'>

interface QueuedInput {
  readonly input: Input
  durable: boolean
}
type Sent = Extract<Fact, { kind: 'sent' }>

export interface ClusterEvents {
  /** Called for each fact as it occurs, including during replay, when `cluster` may still be under construction. */
  fact(fact: Fact, cluster: Cluster): void
  /** Requests that an entry be appended to the log. Best effort is enough, because the entry can be recomputed. */
  entry(entry: RecordingEntry): void
  /**
   * Called when a planned input (a fault plan step or the end of the round) is due. It must be submitted with its
   * timestamp unchanged.
   */
  due(input: Input): void
}

/**
 * Heap size of a fact and the state derived from it. Measured with bots at help level L3: about 400 bytes in
 * `quorum-store`, and up to 700 in other missions. The memory budget leaves half of the heap free, which covers that.
 */
const FACT_BYTES = 400
const POINTER_BYTES = 8

/**
 * Estimates the heap that a cluster's facts use. It counts instead of measuring, because the heap size includes garbage
 * and cannot be attributed to clusters.
 */
export class HeapFootprint {
  bytes = 0
  /** The latest disk state of each node. */
  readonly #disks = new Map<string, Disk>()

  take(fact: Fact): void {
    this.bytes += FACT_BYTES
    if (fact.kind !== 'stored') return
    const disk = fact.disk as Disk
    const before = this.#disks.get(fact.node)
    // A changed array is a shallow copy. For a growing log, these copies soon dominate the memory use.
    for (const [part, value] of Object.entries(disk))
      if (Array.isArray(value) && value !== before?.[part]) this.bytes += value.length * POINTER_BYTES
    this.#disks.set(fact.node, disk)
  }
}

/**
 * One cluster of a round: its simulation, and the rules for how far the simulation may advance.
 *
 * Invariant: everything that users have seen can be recovered from the durable log. Let T be the time that the
 * simulation has reached. Each input gets a timestamp of at least T and at least that of the previous input, and is
 * queued in that order. The simulation advances neither past the first queued input nor past `durableMs`, the durable
 * watermark. An input is applied once it is durable and its time has come. So everything seen follows from durable
 * inputs with timestamps up to T, and every other input in the log comes after them and has a timestamp of at least T.
 *
 * A restored cluster applies all logged inputs in order and then runs to the watermark, which is at least T. The facts
 * seen before are therefore a prefix of its facts. A watermark of 5,000 may precede an input at 4,900 in the log. That
 * is harmless, because watermarks are applied after the inputs, and the result of running to a time does not depend on
 * the number of steps.
 */
export class Cluster {
  readonly index: number
  readonly header: RecordingHeader
  readonly mission: Mission
  readonly sim: Simulation
  readonly pace: SimClock
  readonly facts: readonly Fact[]
  readonly footprint = new HeapFootprint()
  /**
   * The durable watermark: a simulated time, persisted in the log, up to which the simulation may advance. A restore
   * runs up to it.
   */
  durableMs: SimMs = 0
  #queued: QueuedInput[] = []
  readonly #planned: PlannedInputs
  /** Tracks the current leaders, which fault plans can target. */
  readonly #leaders: LeaderWatcher
  /** The result, the incidents and the students' decisions, updated with each fact. */
  readonly results: ResultWatcher
  /** The last value of `result`, and the number of facts that it was computed from. */
  #cached: { factCount: number; result: RoundResult } | null = null
  /** The number of student actions, by seat. */
  readonly #actionCounts: number[]
  /** The inputs that were applied before the end, in order. */
  readonly #inputs: Input[] = []
  /** Those by which students and bots took over seats. */
  readonly #seatInputs: Extract<Input, { kind: 'seat' }>[] = []
  readonly #delays = new ArrivalDelays()
  /** The messages sent since the last call of `markDisplayed`. */
  #undisplayedSends: Sent[] = []
  readonly #digests: DigestVerifier
  #events: ClusterEvents

  /**
   * Restores a cluster from its log entries, in the paused state. A new round has no entries. Replayed facts are passed
   * to `events.fact` too. The cluster must not be used until all `steps` have run. They throw if a logged digest does
   * not match, because losing the round is better than contradicting what users saw.
   */
  static restore(
    index: number,
    header: RecordingHeader,
    entries: readonly RecordingEntry[],
    speed: number,
    plan: InitialFaultPlan,
    events: ClusterEvents,
  ): { cluster: Cluster; steps: Generator<void, void, void> } {
    const cluster = new Cluster(index, header, entries, speed, plan, events)
    return { cluster, steps: cluster.#replay(inputsOf({ entries })) }
  }

  private constructor(
    index: number,
    header: RecordingHeader,
    entries: readonly RecordingEntry[],
    speed: number,
    plan: InitialFaultPlan,
    events: ClusterEvents,
  ) {
    const mission = missions[header.missionId]
    assert(mission !== undefined, `there is no mission ${header.missionId}`)
    this.index = index
    this.header = header
    this.mission = mission
    this.#events = events
    this.#actionCounts = header.nodes.map(() => 0)
    this.#planned = new PlannedInputs(
      { ...plan, steps: jitterSteps(plan.steps, header.seed) },
      header.settings.durationMs,
    )
    this.#digests = new DigestVerifier(entries)
    this.#leaders = watchLeaders(mission)
    this.results = watchResult(mission, header, () => this.sim)
    this.facts = this.results.trace.facts
    this.sim = startRecordedSimulation({ mission, faults, sink: fact => this.#onFact(fact) }, header)
    this.pace = new SimClock(0, inputsOf({ entries }).findLast(input => input.kind === 'speed')?.speed ?? speed)
    for (const entry of entries) if (entry.t === 'watermark') this.durableMs = Math.max(this.durableMs, entry.toMs)
    this.durableMs = Math.min(this.durableMs, plannedDurationMs({ header, entries }))
  }

  *#replay(inputs: readonly Input[]): Generator<void, void, void> {
    for (const input of inputs) {
      while (!this.ended && this.#planned.nextEvaluationMs() <= input.atMs) {
        yield* this.#approach(this.#planned.nextEvaluationMs())
        this.#evaluatePlans()
      }
      yield* this.#approach(input.atMs)
      this.#apply(input)
    }
    // Stop at a planned input that is due but not in the log: the original run was waiting there for the write.
    const isInputDue = (): boolean => this.#planned.hasDue(this.nowMs)
    while (!this.ended && !isInputDue() && this.#planned.nextEvaluationMs() <= this.durableMs) {
      yield* this.#approach(this.#planned.nextEvaluationMs())
      this.#evaluatePlans()
    }
    if (!isInputDue() && this.durableMs >= this.nowMs) {
      yield* this.#approach(this.durableMs)
      this.sim.runUntil(this.durableMs)
    }
    this.#undisplayedSends = []
    this.pace.set(this.nowMs, 0)
  }

  /** Advances the simulation in steps until `atMs` is at most one step away. */
  *#approach(atMs: SimMs): Generator<void, void, void> {
    // Trace the violations as they come. Otherwise the first reader would trace those of the whole round at once.
    this.results.causes()
    yield
    while (!this.ended && this.nowMs + REPLAY_STEP_MS < atMs) {
      this.sim.runUntil(this.nowMs + REPLAY_STEP_MS)
      this.results.causes()
      yield
    }
  }

  get nowMs(): SimMs {
    return this.sim.world.nowMs
  }
  get ended(): boolean {
    return this.sim.world.ended
  }
  /** The duration of the round, including durable extensions that have not been applied yet. */
  get durationMs(): SimMs {
    let ms = this.#planned.durationMs
    for (const { input, durable } of this.#queued) if (durable && input.kind === 'extend') ms = Math.max(ms, input.toMs)
    return ms
  }
  /** Whether the cluster has ended or has an `end` input queued. */
  get isEnding(): boolean {
    return this.ended || this.#queued.some(({ input }) => input.kind === 'end')
  }
  /** The fault plans that have not been cancelled. The array is replaced on each change. */
  get plans(): readonly ActivePlan[] {
    return this.#planned.started
  }

  /** Returns whether a plan has yet to start the fault with this id. */
  isPlanned(id: string): boolean {
    return this.#planned.isPlanned(id)
  }

  /**
   * The faults that will be running once the queued inputs have started and healed theirs. The second press of a double
   * click arrives before the first has been applied.
   */
  get pendingFaults(): readonly PendingFault[] {
    return this.#queued.reduce<readonly PendingFault[]>((running, { input }) => {
      if (input.kind === 'heal') return running.filter(({ id }) => id !== input.id)
      if (input.kind === 'heal-all') return running.filter(({ id }) => input.except.includes(id))
      if (input.kind !== 'fault') return running
      const { id, type, params, atMs, durationMs } = input
      return [
        ...running,
        { id, type, params, startedMs: atMs, endsAtMs: durationMs === null ? null : atMs + durationMs },
      ]
    }, this.sim.world.faults)
  }

  /** What decides how a new fault would affect the cluster. */
  get situation(): ClusterSituation {
    const leaders = this.mission.faults.leaderTracker === undefined ? null : this.#leaders.current()
    const { ids, world } = this.sim
    const students = ids.filter(
      (_, seat) =>
        world.nodes[seat]?.playedBy === 'student' ||
        this.#seatInputs.findLast(input => input.seat === seat)?.reason === 'idle',
    )
    return { ...planContextOf(this.sim, this.#leaders), leaders, students, faults: world.faults }
  }

  /** Returns the result so far. It is computed at most once per fact, and keeps its identity until it changes. */
  result(): RoundResult {
    const before = this.#cached
    if (before?.factCount === this.facts.length) return before.result
    const latest = this.results.result()
    const result = before !== null && isDeepStrictEqual(latest, before.result) ? before.result : latest
    this.#cached = { factCount: this.facts.length, result }
    return result
  }

  /** Returns the round so far, without digests. */
  recording(): Recording {
    const entries = this.#inputs.map(input => ({ t: 'input' as const, input }))
    return { header: this.header, entries: [...entries, { t: 'watermark', toMs: this.nowMs }] }
  }

  /** Returns the results to store, once the cluster has ended. */
  finalMetrics(): RoundMetrics {
    return roundMetricsOf({ header: this.header, inputs: this.#seatInputs, endMs: this.nowMs }, this.results)
  }

  /** Returns whether this seat's actions must be refused to keep the round within the replay's limit on facts. */
  isOverBudget(seat: number): boolean {
    const leftMs = this.durationMs - this.nowMs
    return hasUsedFactShare({ facts: this.facts.length, actionCounts: this.#actionCounts, leftMs }, seat)
  }

  /**
   * Advances to the fault plans' next evaluation time and evaluates them. That time depends only on the inputs, so a
   * restored cluster gets the same result.
   */
  #evaluatePlans(): void {
    this.sim.runUntil(Math.max(this.nowMs, this.#planned.nextEvaluationMs()))
    this.#planned.evaluate(planContextOf(this.sim, this.#leaders))
  }

  #apply(input: Input): void {
    this.sim.submit(input)
    this.#planned.onApplied(input)
    if (input.kind === 'act') this.#actionCounts[input.seat] = (this.#actionCounts[input.seat] ?? 0) + 1
    if (this.ended) return
    this.#inputs.push(input)
    if (input.kind === 'seat') this.#seatInputs.push(input)
  }

  #onFact(fact: Fact): void {
    this.footprint.take(fact)
    this.#leaders.onFact(fact)
    this.#planned.onFact(fact)
    this.results.onFact(fact)
    if (fact.kind === 'sent' && fact.arrivals.length > 0) this.#undisplayedSends.push(fact)
    this.#digests.check(fact.n, () => this.sim.digest())
    if (this.#digests.divergedAt !== null)
      fail(`fact ${fact.n} or one before it is not what the log says: this program computes another history`)
    if (this.#digests.isDue(fact.n)) this.#events.entry({ t: 'digest', fact: fact.n, digest: this.sim.digest() })
    this.#events.fact(fact, this)
  }

  /** As `PlannedInputs.repeat`. Call it before the cluster runs. */
  repeat(inputs: readonly Input[]): void {
    this.#planned.repeat(inputs)
  }

  /** The inputs that have been applied, followed by those that are queued or have yet to be repeated. */
  get allInputs(): readonly Input[] {
    return [...this.#inputs, ...this.#queued.map(({ input }) => input), ...this.#planned.unrepeated]
  }

  /** Requeues a planned input that could not be persisted, to be retried as soon as possible. */
  requeuePlanned(input: Input): void {
    this.#planned.requeue(input)
  }

  /** Returns the timestamp for an input that arrives now. It never precedes the simulation's time or a queued input. */
  nextTimestamp(wallMs: number): SimMs {
    const lead = this.pace.running ? INPUT_LEAD_WALL_MS * this.pace.speed : 0
    const last = this.#queued.at(-1)?.input.atMs ?? 0
    return Math.max(this.nowMs, last, Math.min(this.#planned.durationMs, Math.floor(this.dueMs(wallMs) + lead)))
  }

  /**
   * Queues an input. The simulation does not advance past `input.atMs` until `settle` reports whether the input was
   * persisted.
   */
  enqueue(input: Input): { settle(durable: boolean): void } {
    const queued: QueuedInput = { input, durable: false }
    this.#queued.push(queued)
    return {
      settle: durable => {
        if (durable) queued.durable = true
        else this.#queued = this.#queued.filter(other => other !== queued)
      },
    }
  }

  /**
   * Pauses the cluster at the current time, capped at the durable watermark. The pause is never earlier than a queued
   * input, which could otherwise not be applied until the round resumes.
   */
  pause(wallMs: number): void {
    this.#delays.clear()
    const displayedMs = Math.min(this.dueMs(wallMs), this.durableMs)
    this.pace.pause(wallMs)
    this.pace.set(Math.max(this.nowMs, displayedMs, this.#queued.at(-1)?.input.atMs ?? 0), wallMs)
  }

  /** Applies the inputs and runs the events that are due at `wallMs`, as far as the durable log allows. */
  advance(wallMs: number): void {
    const dueMs = this.dueMs(wallMs)
    if (dueMs < this.pace.simTimeAt(wallMs)) {
      this.pace.set(dueMs, wallMs)
      // All messages in flight are now later than any arrival delay would make them.
      this.#delays.clear()
    }
    const target = this.#delays.limit(Math.floor(dueMs), wallMs, this.pace)
    while (!this.ended) {
      const first = this.#queued[0]
      const isFirstDue = first !== undefined && first.durable && first.input.atMs <= target
      const isInputDue = this.#planned.hasDue(this.nowMs)
      const limit = isFirstDue
        ? first.input.atMs
        : Math.min(target, this.durableMs, first?.input.atMs ?? Infinity, isInputDue ? this.nowMs : Infinity)
      if (this.#planned.nextEvaluationMs() <= limit && (isFirstDue || !isInputDue)) this.#evaluatePlans()
      else if (isFirstDue) {
        this.#queued.shift()
        this.#apply(first.input)
      } else {
        // Run even if `limit` is the current time: an input may have made events due immediately, also during a pause.
        if (limit >= this.nowMs) this.sim.runUntil(limit)
        if (this.#queued.length > 0 || !this.#planned.hasDue(this.nowMs)) break
        // `due` queues each input synchronously, so the loop ends on its next iteration.
        for (const input of this.#planned.take(this.nowMs, this.sim.world.faults))
          this.#events.due({ ...input, atMs: this.nowMs })
      }
    }
    if (this.ended) this.#queued = []
  }

  /**
   * Records that the results of `advance` were sent to the browsers at `wallMs`. Users see a message leave only now, so
   * its arrival is delayed by the same lateness.
   */
  markDisplayed(wallMs: number): void {
    if (this.pace.running) {
      for (const { atMs, arrivals } of this.#undisplayedSends) {
        this.#delays.add(
          wallMs - this.pace.wallTimeAt(atMs),
          arrivals.map(arrival => atMs + arrival).filter(arrivalMs => arrivalMs > this.nowMs),
        )
      }
    }
    this.#undisplayedSends = []
  }

  /**
   * Returns the next wall time at which `advance` has work to do, or Infinity if the cluster is paused, has ended or is
   * only waiting for a write.
   */
  nextWallMs(): number {
    const nextMs = this.#nextWorkMs()
    return nextMs === Infinity ? Infinity : this.#delays.wallTimeAt(nextMs, this.pace)
  }

  /** Returns the time of the next event or input that no write holds up, or Infinity. */
  #nextWorkMs(): SimMs {
    if (this.ended) return Infinity
    const first = this.#queued[0]
    // A due planned input holds the simulation until the queued inputs are applied. Counting the held events as work
    // would look like a stall, and skipping that stall would keep the clock from ever reaching the queued inputs.
    const isHeld = first !== undefined && this.#planned.hasDue(this.nowMs)
    const nextEventMs = Math.min(
      isHeld ? Infinity : (this.sim.nextAtMs() ?? Infinity),
      first === undefined ? (this.#planned.nextAtMs(this.nowMs) ?? Infinity) : Infinity,
    )
    const next = nextEventMs <= Math.min(this.durableMs, first?.input.atMs ?? Infinity) ? nextEventMs : Infinity
    return first?.durable === true ? Math.min(next, first.input.atMs) : next
  }

  /**
   * Returns the target time of a single step: the next fact or planned input, ignoring times at which a plan only
   * checks a condition. Returns `latestMs` if that is earlier, or if the cluster has ended.
   */
  stepMs(latestMs: SimMs = Infinity): SimMs {
    if (this.ended) return latestMs
    // Finding the next fact copies the world, so it is skipped if no event precedes `latestMs`.
    const factMs = (this.sim.nextAtMs() ?? Infinity) < latestMs ? this.sim.nextFactAtMs() : null
    const nextMs = Math.min(factMs ?? Infinity, this.#planned.nextStepMs(this.nowMs) ?? Infinity)
    return Math.min(latestMs, Math.max(this.nowMs, nextMs))
  }

  /** Returns the simulated time that the cluster should reach at `wallMs`: its clock, less any lag that it skips. */
  dueMs(wallMs: number): number {
    // A press during a stall is applied after it, and the state that the student saw must still be in the grace period.
    const lagMsMax = Math.min(CATCH_UP_WALL_MS_MAX * this.pace.speed, GRACE_MS)
    return Math.min(this.pace.simTimeAt(wallMs), this.#upToDateUntilMs() + lagMsMax)
  }

  /** Returns for how long the cluster has had overdue work, or has waited for a write. */
  lagWallMs(wallMs: number): number {
    return Math.max(0, (this.pace.simTimeAt(wallMs) - this.#upToDateUntilMs()) / this.pace.speed)
  }

  /** Returns the time until which the cluster needs neither the processor nor a write. Only a running one can lag. */
  #upToDateUntilMs(): SimMs {
    if (this.ended || !this.pace.running) return Infinity
    return Math.max(this.nowMs, Math.min(this.#nextWorkMs(), this.durableMs, this.#queued[0]?.input.atMs ?? Infinity))
  }

  /** Returns the time to show in the instructor view. It does not run ahead of the durable log. */
  displayMs(wallMs: number): SimMs {
    return this.ended ? this.nowMs : Math.max(this.nowMs, Math.min(Math.floor(this.dueMs(wallMs)), this.durableMs))
  }
}
