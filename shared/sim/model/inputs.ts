import type { Json, Level, MessageId, PlayedBy, RequestId, SeatReason, Seed, SimMs } from './types.ts'
import type { PlanStep } from './plan.ts'

/**
 * What came from outside, stamped in simulation time. A recording is a header and these, in order; nothing else is
 * truth. Letters and requests are named by identity, not by a node's own numbers, so that an input keeps its meaning in
 * a fork.
 */
export type Input =
  | { kind: 'act'; atMs: SimMs; seat: number; action: RecordedAction }
  /** `id` names this one fault in its cluster; its draws are keyed by it. `durationMs` null: until healed. */
  | { kind: 'fault'; atMs: SimMs; id: string; type: string; params: Json; durationMs: number | null }
  | { kind: 'heal'; atMs: SimMs; id: string }
  /**
   * Ends all faults. `step`: the step of a plan that says so; absent when done by hand, which calls off every plan as
   * well.
   */
  | { kind: 'halt'; atMs: SimMs; step?: string }
  /** Sets every clock right: what faults did to it is taken back, but for those that still act. */
  | { kind: 'set-clocks'; atMs: SimMs }
  /**
   * `belief`: the misconception that its rules hold from now on, null for none; absent: as before. `leaves`: messages
   * and requests that a bot leaves to inputs to come, by identity, and with them the alarms that went off before: so a
   * fork keeps what a student decided.
   */
  | {
      kind: 'seat'
      atMs: SimMs
      seat: number
      playedBy: PlayedBy
      reason?: SeatReason
      belief?: string | null
      leaves?: readonly string[]
    }
  /** One message on its way is caught by hand; nothing happens to one that has arrived. */
  | { kind: 'catch'; atMs: SimMs; message: MessageId; copy: number; how: CaughtHow }
  | { kind: 'level'; atMs: SimMs; seat: number; level: Level }
  /**
   * All draws from now on are of another seed: another future of the same past. What is under way arrives as it would
   * have.
   */
  | { kind: 'luck'; atMs: SimMs; seed: Seed }
  /** Without effect on facts: they are kept because the replay shows them. */
  /** A chaos plan begins. What it does follows as inputs of their own, whose names begin with `id`. */
  /** `instead`: in place of all plans that were under way. */
  | { kind: 'plan'; atMs: SimMs; id: string; steps: readonly PlanStep[]; seed: Seed | null; instead?: true }
  | { kind: 'bookmark'; atMs: SimMs; text: string }
  /** `n`: which question of the class it answers; a later answer replaces an earlier one. */
  | { kind: 'prediction'; atMs: SimMs; seat: number; n: number; question: string; answer: string; confidence: number }
  | ({ kind: 'bet'; atMs: SimMs; seat: number } & PlacedBet)
  | { kind: 'speed'; atMs: SimMs; speed: number }
  | { kind: 'phase'; atMs: SimMs; phase: 'paused' | 'running' }
  /** The round lasts until `toMs` from now on, which is longer than its settings say. */
  | { kind: 'extend'; atMs: SimMs; toMs: SimMs }
  | { kind: 'end'; atMs: SimMs }

/** What can be done to one message that is on its way. */
export const CAUGHT_HOW = ['lose', 'hold', 'hurry', 'double'] as const
export type CaughtHow = (typeof CAUGHT_HOW)[number]

/** An action as recorded: `letter` and `request` hold identities instead of a node's own numbers. */
export type RecordedAction = {
  kind: string
  letter?: MessageId
  request?: RequestId
  [field: string]: Json | undefined
}

/** A student's answer to one of the mission's `bets`, by its place. `agoMs`: how long ago the question last fitted. */
export interface PlacedBet {
  bet: string
  values: readonly number[]
  answer: number
  agoMs: number
}
