import type { Operation } from 'fast-json-patch'
import type { Level, Self, Stage, MissionTypes } from '../sim/model/types.ts'
import type { ClientTally } from './client-tally.ts'
import type { VisibleFact } from './visibility.ts'

export interface SelfSnapshot {
  round: number
  mission: string
  level: Level
  stage?: Stage
  self: Self
  /** The most recent facts at this node, oldest first. */
  visibleFacts: VisibleFact[]
  /** What has become of the node's clients since the round began. */
  tally: ClientTally
  frozen: boolean
  /**
   * Present while the node is paused: the simulated time since the pause began, and the student's queued actions. A
   * page that stayed connected tracks both itself.
   */
  pause?: { forMs: number; queuedActions: MissionTypes['action'][] }
  crashed: { restartInMs: number | null } | null
}

/** The messages that a student's page receives about its node, from the server, a replay or a local simulation. */
export interface SeatMessages {
  /** Everything that the student may know. Sent at the start of a round and after a gap in the updates. */
  self: SelfSnapshot
  /** Sent after every step of the node: a patch of its state, and the facts that it observed. */
  step: { patch: Operation[]; visibleFacts: VisibleFact[]; clockMs: number }
  /** The node was paused or has resumed. No reason is given. */
  frozen: { frozen: boolean }
  /** The node has crashed. `restartInMs` is the simulated time until it restarts, or null if that is not fixed. */
  crashed: { restartInMs: number | null }
}
