// A student's decisions, as the score, the root causes and the debrief read them.

import type { Mistake } from '../../sim/model/mistake.ts'
import type { FactNo, Level, NodeId, RequestId, SimMs, Trigger } from '../../sim/model/types.ts'
import type { ReviewedDecision } from '../../sim/model/view/play.ts'

/** A student's decision, evaluated with the mission's `judge` against what the node knew at the time. */
export interface Decision {
  atMs: SimMs
  /** The fact of the press or, if the student did not respond, of the event that the card was about. */
  fact: FactNo
  /** The trigger, e.g. `message request-vote`, `request` or `timer election`. */
  about: Trigger
  /** The kind of the action, or `nothing` for a wait or no response. */
  choice: string
  /** Null if the decision was sound. */
  mistake: Mistake | null
  /** Ids of the rules that would have acted. */
  applicableRules: readonly string[]
}

/** The state and the card on which a decision was judged, with the answer that was given. Do not mutate them. */
export interface JudgedCard extends Pick<ReviewedDecision, 'self' | 'situation' | 'action'> {
  level: Level
  /** When the node had that state. It precedes the press if the answer was judged on what the card showed earlier. */
  atMs: SimMs
}

/** A decision with its node and its part in the result. */
export interface NodeDecision extends Decision {
  node: NodeId
  /** `warned`: the student drew back after a warning, so the node did nothing. `late`: a card became overdue. */
  kind: 'move' | 'wait' | 'warned' | 'late'
  /**
   * When an overdue card got its right answer after all. `mistake` then says what was left undone meanwhile. It can
   * explain a harm, but no screen may say that the student made it.
   */
  answeredAtMs?: SimMs
  /** Whether it is one of the answers by which the student is scored. */
  isCounted: boolean
  /** The card's key, and its text in the mission's language. Null if no card offered the move. */
  card: { key: string; facts: string } | null
  /** The client's request that it was about, if any. */
  request?: RequestId | undefined
  /** The arrival of the message on whose card the student pressed Wait, if any. */
  arrival?: FactNo | undefined
  /** The label of the button, in the mission's language. Empty if none was pressed. */
  label: string
  /** Present only if the round was evaluated for a review. See `QualityOptions.retainsCards`. */
  judged?: JudgedCard
}
