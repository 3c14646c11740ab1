import type { SimMs } from '../../sim/model/types.ts'

/** A 0-based index into the inputs of a recording. */
export type InputIndex = number

/** One difference between a fork and the original run. */
export type ForkChange =
  /** Removes the fault that this input started. If the fault is already active, it ends at the fork time. */
  | { kind: 'drop-fault'; input: InputIndex }
  /** From the fork time on, a bot plays the seat by the correct rules. */
  | { kind: 'correct'; seat: number }

/**
 * The time of a fork (a "what if" re-run of a recorded round) and its changes. Recorded inputs before `atMs` are kept
 * as they are; the later ones are submitted again where they still apply.
 */
export interface ForkPlan {
  atMs: SimMs
  changes: readonly ForkChange[]
}
