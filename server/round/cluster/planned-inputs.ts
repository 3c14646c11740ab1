import type { PlanInput, Scene } from '#shared/chaos/plan-runner.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { ClusterPlans } from './cluster-plans.ts'
import type { OwnPlan } from './cluster-plans.ts'

/** What names a step of a plan once it is an input; undefined for what somebody did by hand. */
const stepOf = (input: Input | PlanInput): string | undefined =>
  input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined

/**
 * What the room itself puts into a cluster: the steps of its plans, the end, and once more what the disk refused. The
 * world stands still while something is owed, until that is in the log.
 */
export class PlannedInputs {
  readonly plans: ClusterPlans
  #durationMs: SimMs
  /** What is to be put in now: its time has come, or the disk refused it. */
  #owed: Input[] = []
  /** Whether the end is still to be put in. */
  #endIsDue = true

  constructor(plan: OwnPlan, durationMs: SimMs) {
    this.plans = new ClusterPlans(plan)
    this.#durationMs = durationMs
  }

  /** When the end is due. */
  get durationMs(): SimMs {
    return this.#durationMs
  }

  /** When a plan wants to look at the cluster; Infinity when none does before the end. */
  nextLookMs(): SimMs {
    const atMs = this.plans.nextAtMs()
    return atMs !== null && atMs < this.#durationMs ? atMs : Infinity
  }

  /** Lets the plans look. What they put in is owed from now on. */
  look(scene: Scene): void {
    this.#owed.push(...this.plans.look(scene))
  }

  /** Whether there is something to put in now. */
  owes(nowMs: SimMs): boolean {
    return this.#owed.length > 0 || (this.#endIsDue && nowMs >= this.#durationMs)
  }

  /** When there is something to put in, or to look for; null for nothing more. */
  nextAtMs(nowMs: SimMs): SimMs | null {
    return this.#first(nowMs, this.nextLookMs())
  }

  /** When there is something to put in, past looks for a condition; null for nothing more. */
  nextStepMs(nowMs: SimMs): SimMs | null {
    return this.#first(nowMs, this.plans.nextStepMs() ?? Infinity)
  }

  #first(nowMs: SimMs, plansMs: SimMs): SimMs | null {
    if (this.#owed.length > 0) return nowMs
    return plansMs < this.#durationMs ? plansMs : this.#endIsDue ? this.#durationMs : null
  }

  /** Takes what is to be put in now. */
  take(nowMs: SimMs): readonly Input[] {
    if (this.#owed.length > 0) return this.#owed.splice(0)
    if (!this.owes(nowMs)) return []
    this.#endIsDue = false
    return [{ kind: 'end', atMs: nowMs }]
  }

  /** The disk refused one that was taken: it comes again as soon as it can. */
  putBack(input: Input): void {
    if (input.kind === 'end') this.#endIsDue = true
    else this.#owed.push(input)
  }

  /** An input was applied, whoever put it in. */
  took(input: Input): void {
    this.plans.took(input)
    if (input.kind === 'end') this.#endIsDue = false
    if (input.kind === 'extend') this.#durationMs = Math.max(this.#durationMs, input.toMs)
    const step = stepOf(input)
    if (step !== undefined) this.#owed = this.#owed.filter(one => stepOf(one) !== step)
    // What halts must stay halted: not even a fault that fell due while the halt was written down begins after it.
    else if (input.kind === 'halt' || (input.kind === 'plan' && input.instead === true)) this.#owed = []
  }
}
