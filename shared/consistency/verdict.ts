import type { Json } from '../util/json.ts'
import type { History, Operation } from './history.ts'

/**
 * The limits of a check. `steps` counts search steps, so that a history gets the same verdict on every machine.
 * `shouldStop` is polled periodically and lets the caller stop for its own reasons, such as a timeout.
 */
export interface SearchBudget {
  steps: number
  shouldStop?(): boolean
}

/** Counts the steps that a search takes, and tells it when its `SearchBudget` is exhausted. */
export class StepMeter {
  private remaining: number
  private readonly budget: SearchBudget
  constructor(budget: SearchBudget) {
    this.budget = budget
    this.remaining = budget.steps
  }
  /** Consumes one step. Returns false once the budget is exhausted, and on every later call. */
  step(): boolean {
    if (this.remaining <= 0) return false
    this.remaining--
    if ((this.remaining & 1023) === 0 && this.budget.shouldStop?.() === true) this.remaining = 0
    return this.remaining > 0
  }
  /**
   * Like `step`, but consumes several steps. Callers charge bulk work with it, so that a step represents about the same
   * cost everywhere.
   */
  consume(steps: number): boolean {
    if (this.remaining <= 0) return false
    const before = this.remaining
    this.remaining = Math.max(0, before - steps)
    if (Math.floor(before / 1024) !== Math.floor(this.remaining / 1024) && this.budget.shouldStop?.() === true)
      this.remaining = 0
    return this.remaining > 0
  }
  /** The number of steps consumed. Equals the whole budget once that is exhausted, even if `shouldStop` ended it. */
  get used(): number {
    return this.budget.steps - this.remaining
  }
}

/**
 * Runs `run` with a meter of at most `steps` steps, charges the steps used to a shared budget, and returns the result
 * of `run`.
 */
export type RunMetered = <T>(steps: number, run: (meter: StepMeter) => T) => T

export function createSharedBudget(budget: SearchBudget): RunMetered {
  let remaining = budget.steps
  return (steps, run) => {
    const meter = new StepMeter({ ...budget, steps: Math.min(steps, remaining) })
    const result = run(meter)
    remaining -= meter.used
    return result
  }
}

/** An edge of a cycle in a witness, between operation ids. `why` is a short phrase that completes `1 before 2: ...`. */
export interface WitnessEdge {
  from: number
  to: number
  why: string
}

/**
 * The smallest set of operations found that still violates the check from every state in `from`.
 *
 * It is obtained by relaxing the history. Reads are dropped. Writes are made indeterminate (`status: 'info'`), and
 * dropped if they then cannot explain any response. A prefix of the history may be replaced by all the states that it
 * can lead to (`from`). Any order that explains the history would therefore also explain the witness.
 */
export interface Witness {
  /** In call order, including relaxed operations. Only `withFailedOperations` adds failed ones. */
  operations: readonly Operation[]
  /** The partition of the operations, or null if the witness is not confined to one. */
  partition: string | null
  /** The possible states of the object before these operations. */
  from: readonly Json[]
  /** The edges of the cycle in order, if the check found a cycle of ordering constraints. Otherwise empty. */
  edges: readonly WitnessEdge[]
  /**
   * The name of the anomaly that `sentence` describes, such as `stale-read`. It allows the explanation to be verified.
   */
  anomaly: string
  /** An explanation of the violation with clients, values and times. It follows from the witness alone. */
  sentence: string
}

/**
 * Returns at most `max` operations of a witness for display, each with its 1-based position. If there are more than
 * `max`, omits the indeterminate ones: the witness for a set that lost one element has an indeterminate add for every
 * other element.
 */
export function selectForDisplay<T extends Pick<Operation, 'status'>>(
  operations: readonly T[],
  max: number,
): { operation: T; number: number }[] {
  return operations
    .map((operation, index) => ({ operation, number: index + 1 }))
    .filter(({ operation }) => operations.length <= max || operation.status !== 'info')
    .slice(0, max)
}

/** The result of a check. A search that exhausts its budget reports `unknown`, never `fine`. */
export type Verdict =
  | { verdict: 'fine' }
  | { verdict: 'violated'; witness: Witness }
  | { verdict: 'unknown'; why: string }

/** A consistency check of complete histories. Each one is registered in `checks`. */
export interface ConsistencyCheck {
  title: string
  /** A one-sentence statement of the property. */
  statement: string
  /**
   * Checks a history. Every operation must be valid for the model, so the caller must validate external histories
   * first. Also returns `unknown`, with the reason, if the check does not apply to this kind of history.
   */
  run(history: History, budget: SearchBudget): Verdict
  /** The course concept that the check illustrates. */
  concept: string
  /** The rule that would have prevented a violation. */
  prevention: string
}
