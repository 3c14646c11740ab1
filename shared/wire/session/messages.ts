import type { CueAt, RunningSession, SessionPlan } from '../../classroom/session/plan.ts'
import type { Slide } from '../../classroom/session/shown.ts'

/** What an instructor asks of the session, and of what the class is shown. */
export type SessionCommand =
  /** Between rounds: puts this on the wall and on students' pages; null: they show the phase of the class again. */
  | { kind: 'show'; slide: Slide | null }
  /** Between rounds: darkens the wall, or brings back what it showed. */
  | { kind: 'blank'; on: boolean }
  /** Begins a session at its first cue, and starts its clock; null: ends it. */
  | { kind: 'session'; plan: SessionPlan | null }
  /** Between rounds: goes to a cue, and does what it says. */
  | ({ kind: 'session-go' } & CueAt)
  /** Leaves out of a step what its plan marks for a late session, or takes that back. */
  | { kind: 'session-shorten'; step: number; on: boolean }

/** `nowMs`: the server's clock, by which the times of the session and of what is shown are to be read. */
export interface SessionTold {
  running: RunningSession | null
  nowMs: number
}
