import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { PlanInput, PlanContext } from '#shared/chaos/plan-runner.ts'
import type { Seed, SimMs } from '#shared/sim/model/types.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'

/** The fault plan that a round starts with: its steps, the prefix of its fault ids, and its seed. */
export interface InitialFaultPlan {
  steps: readonly MissionStep[]
  name: string
  seed: Seed | null
}
export const NO_FAULT_PLAN: InitialFaultPlan = { steps: [], name: '', seed: null }

/**
 * The fault plans running in one cluster: the round's initial plan and those that the instructor started. A manual
 * `halt` cancels all of them. Only a round that version 1.1 began can have several at once.
 */
export class ClusterFaultPlans {
  #plans: RunningPlan[] = []
  /** The start parameters of each plan, parallel to `#plans`. */
  #started: readonly ActivePlan[] = []

  constructor({ steps, name, seed }: InitialFaultPlan) {
    if (steps.length > 0) this.#start({ name, fromMs: 0, steps, seed })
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
    const unfinished = this.#unfinished()
    this.#started = [
      ...this.#started.filter((_, index) => unfinished.includes(this.#plans[index] as RunningPlan)),
      plan,
    ]
    this.#plans = [...unfinished, new RunningPlan(plan.steps, plan)]
  }

  /** Returns the next time at which a plan must be evaluated, or null if all have finished. */
  nextAtMs(): SimMs | null {
    return this.#earliest(plan => plan.nextAtMs())
  }

  /** Returns the time of the next step that is not waiting for a condition, or null if there is none. */
  nextStepMs(): SimMs | null {
    return this.#earliest(plan => plan.nextStepMs())
  }

  #unfinished(): RunningPlan[] {
    return this.#plans.filter(plan => plan.nextAtMs() !== null)
  }

  /** Evaluates the plans and returns the inputs that are due now. */
  evaluate(context: PlanContext): PlanInput[] {
    return this.#plans.flatMap(plan => plan.poll(context))
  }

  /**
   * Updates the plans after an input was applied, live or in a replay. An input can start a plan (alongside the others
   * or replacing them), complete a step, or cancel all plans.
   */
  onApplied(input: Input): void {
    if (input.kind === 'halt' && input.step === undefined) {
      this.#plans = []
      this.#started = []
    } else if (input.kind === 'plan') {
      if (input.instead === true) {
        this.#plans = []
        this.#started = []
      }
      this.#start({ name: input.id, fromMs: input.atMs, steps: input.steps, seed: input.seed })
    } else for (const plan of this.#plans) plan.markApplied(input)
  }

  #earliest(timeOf: (plan: RunningPlan) => SimMs | null): SimMs | null {
    const atMs = Math.min(...this.#plans.map(plan => timeOf(plan) ?? Infinity))
    return atMs === Infinity ? null : atMs
  }
}
