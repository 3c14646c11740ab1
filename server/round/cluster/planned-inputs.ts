import type { PlanInput, PlanContext } from '#shared/chaos/plan-runner.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs, Seed } from '#shared/sim/model/types.ts'
import { isManualFault } from '#shared/chaos/manual-faults.ts'
import { isPartition, RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'

/** The fault plan that a round starts with: its steps, the prefix of its fault ids, and its seed. */
export interface InitialFaultPlan {
  steps: readonly MissionStep[]
  name: string
  seed: Seed | null
}
export const NO_FAULT_PLAN: InitialFaultPlan = { steps: [], name: '', seed: null }

/** Returns the id that links an input to a step of a fault plan, or undefined if the input has none. */
const stepOf = (input: Input | PlanInput): string | undefined =>
  input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined

/**
 * The inputs that the server itself submits to a cluster: the steps of fault plans, the end of the round, and retries
 * of those that could not be persisted. While such an input is due, the simulation waits until it is in the log.
 */
export class PlannedInputs {
  /**
   * The running fault plans. A manual `halt` cancels all of them. Only a round that version 3.0 or earlier began can
   * have others than its initial plan, and only one of version 1.1 several at once.
   */
  #plans: RunningPlan[] = []
  /** The start parameters of each plan, parallel to `#plans`. */
  #started: readonly ActivePlan[] = []
  #durationMs: SimMs
  /** The inputs to submit now, because they are due or their write failed. */
  #due: Input[] = []
  /** The inputs of an earlier run that have yet to be repeated, in order of time. */
  #repeated: readonly Input[] = []
  /** Whether the `end` input has yet to be submitted. */
  #isEndPending = true
  /** The ids of the faults that the instructor started or extended. No plan ends them. */
  readonly #manualIds = new Set<string>()
  #manualPartitionEndMs: SimMs | undefined

  constructor({ steps, name, seed }: InitialFaultPlan, durationMs: SimMs) {
    if (steps.length > 0) this.#start({ name, fromMs: 0, steps, seed })
    this.#durationMs = durationMs
  }

  /**
   * The start parameters of the plans that have not been cancelled. Finished plans may be omitted. The array is
   * replaced on each change, so it can be compared by identity.
   */
  get started(): readonly ActivePlan[] {
    return this.#started
  }

  /** Starts a plan and discards the finished ones. */
  #start(plan: ActivePlan): void {
    const isUnfinished = this.#plans.map(running => running.nextAtMs() !== null)
    this.#started = [...this.#started.filter((_, index) => isUnfinished[index]), plan]
    this.#plans = [...this.#plans.filter((_, index) => isUnfinished[index]), new RunningPlan(plan.steps, plan)]
  }

  /**
   * Submits `inputs` at their own times. The plans wait until the last is due, and skip the steps that are among them.
   * The log does not record this call, so it is only for a round that is never restored.
   */
  repeat(inputs: readonly Input[]): void {
    this.#repeated = inputs
    // The steps of time 0 are due already.
    this.#due = this.#due.filter(due => !inputs.some(input => stepOf(input) === stepOf(due)))
  }

  /** The inputs that `repeat` was given, and that are not due yet. */
  get unrepeated(): readonly Input[] {
    return this.#repeated
  }

  /** The time at which the round ends. */
  get durationMs(): SimMs {
    return this.#durationMs
  }

  /** Returns the next time at which a plan must be evaluated, or Infinity if there is none before the end. */
  nextEvaluationMs(): SimMs {
    const atMs = this.#repeated[0]?.atMs ?? Math.min(...this.#plans.map(plan => plan.nextAtMs() ?? Infinity))
    return atMs < this.#durationMs ? atMs : Infinity
  }

  /** Evaluates the plans and marks the resulting inputs as due. */
  evaluate(context: PlanContext): void {
    const [next, ...later] = this.#repeated
    this.#repeated = later
    if (next === undefined) {
      const manual = { manualIds: this.#manualIds, manualPartitionEndMs: this.#manualPartitionEndMs }
      this.#due.push(...this.#plans.flatMap(plan => plan.poll({ ...context, ...manual })))
      return
    }
    this.#due.push(next)
    // After the last one, the plans are evaluated before it has been applied.
    for (const plan of this.#plans) plan.markApplied(next)
  }

  /** Returns whether a plan has yet to start the fault with this id. */
  isPlanned(id: string): boolean {
    return this.#plans.some(plan => plan.isPending(id))
  }

  /** Returns whether an input is due. */
  hasDue(nowMs: SimMs): boolean {
    return this.#due.length > 0 || (this.#isEndPending && nowMs >= this.#durationMs)
  }

  /** Returns the next time at which an input is due or a plan must be evaluated, or null if nothing is left. */
  nextAtMs(nowMs: SimMs): SimMs | null {
    return this.#first(nowMs, this.nextEvaluationMs())
  }

  /** Like `nextAtMs`, but ignores the times at which a plan only checks a condition. */
  nextStepMs(nowMs: SimMs): SimMs | null {
    const plansMs = Math.min(...this.#plans.map(plan => plan.nextStepMs() ?? Infinity))
    return this.#first(nowMs, this.#repeated[0]?.atMs ?? plansMs)
  }

  #first(nowMs: SimMs, plansMs: SimMs): SimMs | null {
    if (this.#due.length > 0) return nowMs
    return plansMs < this.#durationMs ? plansMs : this.#isEndPending ? this.#durationMs : null
  }

  /** Removes and returns the inputs that are due. `running` are the cluster's faults. */
  take(nowMs: SimMs, running: readonly { id: string }[] = []): readonly Input[] {
    if (this.#due.length > 0) {
      const except = running.map(({ id }) => id).filter(id => this.#manualIds.has(id))
      return this.#due
        .splice(0)
        .map(input => (input.kind === 'halt' && except.length > 0 ? { ...input, except } : input))
    }
    if (!this.hasDue(nowMs)) return []
    this.#isEndPending = false
    return [{ kind: 'end', atMs: nowMs }]
  }

  /** Requeues an input from `take` that could not be persisted. */
  requeue(input: Input): void {
    if (input.kind === 'end') this.#isEndPending = true
    else this.#due.push(input)
  }

  /** Must be called for every fact. */
  onFact(fact: Fact): void {
    if (fact.kind === 'fault-ended' && isPartition(fact) && this.#manualIds.has(fact.fault))
      this.#manualPartitionEndMs = fact.atMs
  }

  /** Must be called for every applied input, whether it was planned or came from a user. */
  onApplied(input: Input): void {
    for (const plan of this.#plans) plan.markApplied(input)
    if (input.kind === 'end') this.#isEndPending = false
    if (input.kind === 'extend') this.#durationMs = Math.max(this.#durationMs, input.toMs)
    if (input.kind === 'extend-fault' || (input.kind === 'fault' && isManualFault(input.id)))
      this.#manualIds.add(input.id)
    if (input.kind === 'cancel-fault')
      this.#started = this.#started.map((plan, index) => ({
        ...plan,
        cancelledIds: [...(this.#plans[index]?.cancelledIds ?? [])],
      }))
    const step = stepOf(input)
    if (step !== undefined) this.#due = this.#due.filter(dueInput => stepOf(dueInput) !== step)
    // A halt, or a replacing plan in an older log, also drops the faults that fell due while it was being persisted.
    else if (input.kind === 'halt' || (input.kind === 'plan' && input.instead === true)) {
      this.#due = []
      this.#plans = []
      this.#started = []
    }
    if (input.kind === 'plan') this.#start({ name: input.id, fromMs: input.atMs, steps: input.steps, seed: input.seed })
  }
}
