import type { PlanInput, PlanContext } from '#shared/chaos/plan-runner.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { ClusterFaultPlans } from './cluster-plans.ts'
import type { InitialFaultPlan } from './cluster-plans.ts'

/** Returns the id that links an input to a step of a fault plan, or undefined if the input has none. */
const stepOf = (input: Input | PlanInput): string | undefined =>
  input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined

/**
 * The inputs that the server itself submits to a cluster: the steps of fault plans, the end of the round, and retries
 * of those that could not be persisted. While such an input is due, the simulation waits until it is in the log.
 */
export class PlannedInputs {
  readonly plans: ClusterFaultPlans
  #durationMs: SimMs
  /** The inputs to submit now, because they are due or their write failed. */
  #due: Input[] = []
  /** Whether the `end` input has yet to be submitted. */
  #isEndPending = true

  constructor(plan: InitialFaultPlan, durationMs: SimMs) {
    this.plans = new ClusterFaultPlans(plan)
    this.#durationMs = durationMs
  }

  /** The time at which the round ends. */
  get durationMs(): SimMs {
    return this.#durationMs
  }

  /** Returns the next time at which a plan must be evaluated, or Infinity if there is none before the end. */
  nextEvaluationMs(): SimMs {
    const atMs = this.plans.nextAtMs()
    return atMs !== null && atMs < this.#durationMs ? atMs : Infinity
  }

  /** Evaluates the plans and marks the resulting inputs as due. */
  evaluate(context: PlanContext): void {
    this.#due.push(...this.plans.evaluate(context))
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
    return this.#first(nowMs, this.plans.nextStepMs() ?? Infinity)
  }

  #first(nowMs: SimMs, plansMs: SimMs): SimMs | null {
    if (this.#due.length > 0) return nowMs
    return plansMs < this.#durationMs ? plansMs : this.#isEndPending ? this.#durationMs : null
  }

  /** Removes and returns the inputs that are due. */
  take(nowMs: SimMs): readonly Input[] {
    if (this.#due.length > 0) return this.#due.splice(0)
    if (!this.hasDue(nowMs)) return []
    this.#isEndPending = false
    return [{ kind: 'end', atMs: nowMs }]
  }

  /** Requeues an input from `take` that could not be persisted. */
  requeue(input: Input): void {
    if (input.kind === 'end') this.#isEndPending = true
    else this.#due.push(input)
  }

  /** Must be called for every applied input, whether it was planned or came from a user. */
  onApplied(input: Input): void {
    this.plans.onApplied(input)
    if (input.kind === 'end') this.#isEndPending = false
    if (input.kind === 'extend') this.#durationMs = Math.max(this.#durationMs, input.toMs)
    const step = stepOf(input)
    if (step !== undefined) this.#due = this.#due.filter(dueInput => stepOf(dueInput) !== step)
    // A halt or a replacing plan also drops the faults that fell due while it was being persisted.
    else if (input.kind === 'halt' || (input.kind === 'plan' && input.instead === true)) this.#due = []
  }
}
