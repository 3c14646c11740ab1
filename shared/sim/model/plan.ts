import type { Json, SimMs } from './types.ts'

/**
 * A step of a fault plan, which starts a fault or ends all faults. Its parameters may name nodes by selectors such as
 * `leader`, which are resolved when the step runs. If it has a condition, `atMs` is the earliest time.
 */
export type PlanStep = PlannedFault | { do: 'halt'; atMs: SimMs; when?: PlanCondition }

export interface PlannedFault {
  do: 'fault'
  /** The fault's id in the round and in other steps' conditions. Default: derived from the step's index. */
  id?: string
  atMs: SimMs
  type: string
  params: { readonly [name: string]: Json }
  /** Null means until healed. */
  durationMs: number | null
  when?: PlanCondition
}

/** The ids of the instructor's cues that belong to a step. */
export interface StepCues {
  /** Shown while the step's fault is active. */
  start?: string
  /** Shown once the fault has ended. */
  end?: string
}

/** A step of one of a mission's fault plans. It starts after a random delay of up to `jitterMs` from `atMs`. */
export type MissionStep = PlanStep & { jitterMs?: number; cues?: StepCues }

/**
 * A condition that a step waits for, from its `atMs` on. It is polled twice a second. If it does not hold before the
 * round ends, the step is skipped.
 */
export type PlanCondition =
  /** In the global view, a node has been leader for `forMs`. */
  | { kind: 'leader'; forMs: number }
  /** There has been no leader for `forMs`. */
  | { kind: 'no-leader'; forMs: number }
  /** The lock holder has read but not yet written. */
  | { kind: 'holder-at-work' }
  /** The lock holder has checked its lease, and has yet to send its write. */
  | { kind: 'lease-checked' }
  /** `ms` have passed since the fault of another step ended. */
  | { kind: 'after'; fault: string; ms: number }
  /** The given invariant was violated, or any invariant if `invariant` is null. */
  | { kind: 'violation'; invariant: string | null }
  /**
   * The cluster is at a milestone, a named state that its start position defines. Never true in a round without that
   * start position.
   */
  | { kind: 'reached'; milestone: string }

/** How long the node selector `in-turn` names the same node, in simulated ms. */
export const TURN_MS = 50_000

/**
 * The length of a lap. Stages' and random fault plans are designed for five simulated minutes, and start again with
 * each lap of a longer round.
 */
export const LAP_MS = 300_000
