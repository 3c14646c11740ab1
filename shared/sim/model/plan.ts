import type { Json, SimMs } from './types.ts'

/** What a chaos plan consists of: faults to come, at a time or when something holds. */

/**
 * A step of a chaos plan: a fault, or the end of all faults. Its parameters may hold words instead of nodes, such as
 * `leader`, which are resolved when its time comes. With a condition, `atMs` is the earliest time.
 */
export type PlanStep = PlannedFault | { do: 'halt'; atMs: SimMs; when?: PlanCondition }

export interface PlannedFault {
  do: 'fault'
  /** Names the fault in the round, and for conditions of other steps; made from its place when absent. */
  id?: string
  atMs: SimMs
  type: string
  params: { readonly [name: string]: Json }
  /** Null: until healed. */
  durationMs: number | null
  when?: PlanCondition
}

/** A step of a mission's own plan. It begins up to `lateMs` after `atMs`: each round draws how much. */
export type MissionStep = PlanStep & { lateMs?: number }

/**
 * What a step waits for, from its time on. It is looked for twice a second; a step that waits in vain until the round
 * ends is left out.
 */
export type PlanCondition =
  /** Somebody has led, to the eye from above, for so long. */
  | { kind: 'leader'; forMs: number }
  /** Nobody has led for so long. */
  | { kind: 'no-leader'; forMs: number }
  /** The holder of the lock has read, and not yet written. */
  | { kind: 'holder-at-work' }
  /** So long ago the fault of another step ended. */
  | { kind: 'after'; fault: string; ms: number }
  /** A claim broke: this one, or with null any. */
  | { kind: 'breach'; claim: string | null }
  /** The cluster is at a milestone of its start position. In a round without that position it never is. */
  | { kind: 'reached'; milestone: string }
