import type { CueOrigins, CuePosition, RunningSession, SessionPlan } from '../../classroom/session/plan.ts'
import type { Slide } from '../../classroom/session/slides.ts'

/** Instructor commands that control the session plan and the slides. */
export type SessionCommand =
  /**
   * Shows a slide in the projector view and on student pages, between rounds. Null returns to the usual screen for the
   * class's phase.
   */
  | { kind: 'show'; slide: Slide | null }
  /** Blanks or restores the projector view. */
  | { kind: 'blank'; on: boolean }
  /**
   * Starts a session plan at its first cue (a slide, round or other item of a step) and starts its clock. Null ends the
   * session, and closes the public link unless a round goes on or the instructor only chooses another (`isChange`).
   */
  | { kind: 'session'; plan: SessionPlan | null; isChange?: true | undefined }
  /** Replaces the plan of the running session, which keeps its position, its clock and its played rounds. */
  | { kind: 'session-edit'; plan: SessionPlan; origins: CueOrigins }
  /** Moves to a cue and performs it, between rounds. */
  | ({ kind: 'session-go' } & CuePosition)
  /** Briefs the session's latest round again, between rounds. */
  | { kind: 'session-repeat' }
  /** Shortens a step as its plan specifies for a session that is running late, or undoes that. */
  | { kind: 'session-shorten'; step: number; on: boolean }

export type PuzzleCommand =
  /** Shows a winning attack on the current puzzle. */
  | { kind: 'show-attack' }
  /** Opens the vote on that attack's rematch. */
  | { kind: 'predict-attack' }

/** The session state for instructors. `nowMs` is the server's clock, on which session and slide times are based. */
export interface SessionUpdate {
  running: RunningSession | null
  nowMs: number
}
