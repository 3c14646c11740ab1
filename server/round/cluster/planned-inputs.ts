import type { PlanInput, PlanContext } from '#shared/chaos/plan-runner.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { ClusterPlans } from './cluster-plans.ts'
import type { OwnPlan } from './cluster-plans.ts'

/** Returns the id that links an input to a step of a fault plan, or undefined if the input has none. */
const stepOf = (input: Input | PlanInput): string | undefined =>
  input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined

/**
 * The inputs that the server itself submits to a cluster: the steps of fault plans, the end of the round, and retries
 * of those that could not be persisted. While such an input is due, the simulation waits until it is in the log.
 */
export class PlannedInputs {
  readonly plans: ClusterPlans
  #durationMs: SimMs
  /** The inputs to submit now, because they are due or their write failed. */
  #owed: Input[] = []
  /** Whether the `end` input has yet to be submitted. */
  #endIsDue = true

  constructor(plan: OwnPlan, durationMs: SimMs) {
    this.plans = new ClusterPlans(plan)
    this.#durationMs = durationMs
  }

  /** The time at which the round ends. */
  get durationMs(): SimMs {
    return this.#durationMs
  }

  /** Returns the next time at which a plan must be evaluated, or Infinity if there is none before the end. */
  nextLookMs(): SimMs {
    const atMs = this.plans.nextAtMs()
    return atMs !== null && atMs < this.#durationMs ? atMs : Infinity
  }

  /** Evaluates the plans and marks the resulting inputs as due. */
  look(scene: PlanContext): void {
    this.#owed.push(...this.plans.look(scene))
  }

  /** Returns whether an input is due. */
  owes(nowMs: SimMs): boolean {
    return this.#owed.length > 0 || (this.#endIsDue && nowMs >= this.#durationMs)
  }

  /** Returns the next time at which an input is due or a plan must be evaluated, or null if nothing is left. */
  nextAtMs(nowMs: SimMs): SimMs | null {
    return this.#first(nowMs, this.nextLookMs())
  }

  /** Like `nextAtMs`, but ignores the times at which a plan only checks a condition. */
  nextStepMs(nowMs: SimMs): SimMs | null {
    return this.#first(nowMs, this.plans.nextStepMs() ?? Infinity)
  }

  #first(nowMs: SimMs, plansMs: SimMs): SimMs | null {
    if (this.#owed.length > 0) return nowMs
    return plansMs < this.#durationMs ? plansMs : this.#endIsDue ? this.#durationMs : null
  }

  /** Removes and returns the inputs that are due. */
  take(nowMs: SimMs): readonly Input[] {
    if (this.#owed.length > 0) return this.#owed.splice(0)
    if (!this.owes(nowMs)) return []
    this.#endIsDue = false
    return [{ kind: 'end', atMs: nowMs }]
  }

  /** Requeues an input from `take` that could not be persisted. */
  putBack(input: Input): void {
    if (input.kind === 'end') this.#endIsDue = true
    else this.#owed.push(input)
  }

  /** Must be called for every applied input, whether it was planned or came from a user. */
  took(input: Input): void {
    this.plans.took(input)
    if (input.kind === 'end') this.#endIsDue = false
    if (input.kind === 'extend') this.#durationMs = Math.max(this.#durationMs, input.toMs)
    const step = stepOf(input)
    if (step !== undefined) this.#owed = this.#owed.filter(one => stepOf(one) !== step)
    // A halt or a replacing plan also drops the faults that fell due while it was being persisted.
    else if (input.kind === 'halt' || (input.kind === 'plan' && input.instead === true)) this.#owed = []
  }
}
