import type { Operation } from 'fast-json-patch'
import type { Level, Self, Shape } from '../sim/model/types.ts'
import type { Seen } from './visibility.ts'

export interface SelfSnapshot {
  round: number
  scenario: string
  level: Level
  self: Self
  /** The last things that happened at this node, oldest first. */
  seen: Seen[]
  frozen: boolean
  /**
   * While it is frozen: for how many simulated ms so far, and the student's own clicks that wait. A page that stayed
   * open knows both by itself.
   */
  asleep?: { forMs: number; pressed: Shape['action'][] }
  crashed: { backInMs: number | null } | null
}

/** What a room, a replay or a page of its own tells the page of one student about their node. */
export interface ToSeat {
  /** A student: all they may know, at the start of a round and after a gap. */
  self: SelfSnapshot
  /** A student, after every step of their node: what changed, and what happened at their node. */
  step: { patch: Operation[]; seen: Seen[]; clockMs: number }
  /** A student: their screen stands still from now on (nothing is said of why), or the node woke up again. */
  frozen: { frozen: boolean }
  /** A student: their node is crashed; `backInMs` counts down in simulated time, null if the end is not fixed. */
  crashed: { backInMs: number | null }
}
