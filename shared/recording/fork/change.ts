import type { Input } from '../../sim/model/inputs.ts'
import type { SimMs } from '../../sim/model/types.ts'

/** A 0-based index into the inputs of a recording. */
export type InputIndex = number

/** One difference between a fork and the original run. */
export type ForkChange =
  /** Removes the fault that this input started. If the fault is already active, it ends at the fork time. */
  | { kind: 'drop-fault'; input: InputIndex }
  | { kind: 'add-fault'; fault: Extract<Input, { kind: 'fault' }> }
  /** Leaves a student's decision to the correct bot that takes over the seat. */
  | { kind: 'delegate'; input: InputIndex }
  /** From the fork time on, a bot plays the seat with a misconception, or with the correct rules if that is null. */
  | { kind: 'play'; seat: number; misconception: string | null }

/**
 * The time of a fork (a "what if" re-run of a recorded round) and its changes. Recorded inputs before `atMs` are kept
 * as they are; the later ones are submitted again where they still apply.
 */
export interface ForkPlan {
  atMs: SimMs
  changes: readonly ForkChange[]
}
