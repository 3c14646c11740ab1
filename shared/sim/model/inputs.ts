import type { Json, Level, MessageId, MissionTypes, PlayedBy, RequestId, SeatReason, Seed, SimMs } from './types.ts'
import type { PlanStep } from './plan.ts'

/**
 * An event from outside the simulation, timestamped in simulated time. A recording's header and its ordered inputs
 * determine the whole run. Inputs refer to messages and requests by global id rather than by a node's local numbers, so
 * they keep their meaning in a fork. The kinds from `plan` to `extend` produce no facts and are recorded so that a
 * replay can show them.
 */
export type Input =
  /** An answer to a card. `isAutomatic`: the node gave it for a student who has mastered that kind of decision. */
  | { kind: 'act'; atMs: SimMs; seat: number; action: RecordedAction; isAutomatic?: true }
  /** Starts a fault. `id` is unique in the cluster and keys its random draws. A null duration means until healed. */
  | { kind: 'fault'; atMs: SimMs; id: string; type: string; params: Json; durationMs: number | null }
  /** Makes a running fault last `byMs` longer, as far as its type allows, or until healed if that is null. */
  | { kind: 'extend-fault'; atMs: SimMs; id: string; byMs: number | null }
  | { kind: 'heal'; atMs: SimMs; id: string }
  /** Heals all faults but those with the ids in `except`, in one step. Unlike a manual `halt`, it cancels no plan. */
  | { kind: 'heal-all'; atMs: SimMs; except: readonly string[] }
  /**
   * Ends all faults. `step` is the fault plan step that requested it. It is absent for a manual halt, which also
   * cancels all plans. A plan's halt leaves the instructor's faults running, whose ids are in `except`.
   */
  | { kind: 'halt'; atMs: SimMs; step?: string; except?: readonly string[] }
  /** Resets all clocks, undoing the effects of faults that have ended. Active faults still apply. */
  | { kind: 'set-clocks'; atMs: SimMs }
  /**
   * Changes a seat's player. `belief` sets the misconception that its rules follow: null clears it, and absent leaves
   * it unchanged. `leaves` lists the messages and requests that the bot must leave to future inputs, along with the
   * timers that have already fired. This is how a fork preserves a student's decisions.
   *
   * `handover` is set if the seat has a new student, or was vacated. The class record maps this number to the student.
   */
  | {
      kind: 'seat'
      atMs: SimMs
      seat: number
      playedBy: PlayedBy
      reason?: SeatReason
      handover?: number
      belief?: string | null
      leaves?: readonly string[]
    }
  /**
   * Manually intercepts a message in flight. Has no effect if the message has arrived. `delayMs` is the time by which
   * `hold` delays it, by default `HOLD_MS_DEFAULT`.
   */
  | { kind: 'catch'; atMs: SimMs; message: MessageId; copy: number; how: InterceptMode; delayMs?: number }
  /** Replaces the content of a message in flight, as if its sender had lied. Only puzzles do so, and no file may. */
  | { kind: 'alter'; atMs: SimMs; message: MessageId; body: MissionTypes['message'] }
  | { kind: 'level'; atMs: SimMs; seat: number; level: Level }
  /** Switches to another seed. Messages in flight are unaffected. Only forks saved by version 1.0 have it. */
  | { kind: 'luck'; atMs: SimMs; seed: Seed }
  /**
   * Marks the start of a fault plan. Its steps follow as separate inputs, whose ids begin with `id`. If `instead` is
   * set, it replaces all running fault plans. Only versions up to 3.0 recorded it.
   */
  | { kind: 'plan'; atMs: SimMs; id: string; steps: readonly PlanStep[]; seed: Seed | null; instead?: true }
  /** Removes the fault with this id from its plan, before it starts. */
  | { kind: 'cancel-fault'; atMs: SimMs; id: string }
  | { kind: 'bookmark'; atMs: SimMs; text: string }
  /** An answer to question number `n`. A later answer replaces an earlier one. */
  | {
      kind: 'prediction'
      atMs: SimMs
      seat: number
      n: number
      question: string
      answer: string
      /** Unused. Version 1.1 recorded it for its question after a crash. */
      option?: number
      confidence: number | null
    }
  /** Unused. Earlier versions recorded it for a guess that a student made while waiting. */
  | { kind: 'bet'; atMs: SimMs; seat: number; bet: string; values: readonly number[]; answer: number; agoMs: number }
  | { kind: 'speed'; atMs: SimMs; speed: number }
  | { kind: 'phase'; atMs: SimMs; phase: 'paused' | 'running' }
  /** Extends the round until `toMs`, beyond the duration in its settings. */
  | { kind: 'extend'; atMs: SimMs; toMs: SimMs }
  | { kind: 'end'; atMs: SimMs }

/** The ways to intercept a message in flight: drop, delay, speed up or duplicate it. */
export const INTERCEPT_MODES = ['lose', 'hold', 'hurry', 'double'] as const
export type InterceptMode = (typeof INTERCEPT_MODES)[number]

/** An action as recorded: it refers to its message and request by global id instead of the node's local numbers. */
export type RecordedAction = {
  kind: string
  message?: MessageId
  request?: RequestId
  [field: string]: Json | undefined
}
