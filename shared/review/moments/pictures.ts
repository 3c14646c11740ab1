// Draws a moment with the mission's own boards, for the node's student or for anybody else.

import { asOnlookerOf } from '../../i18n/viewpoint.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Board, BoardSize } from '../../sim/model/view/board.ts'
import type { BoardContext, DecisionExplanation, ReviewedDecision } from '../../sim/model/view/play.ts'
import type { NodeScreen } from './moments.ts'

/** Who looks at a picture. */
export interface Viewer {
  /** Whether they played the node. Only then does a picture say "you". */
  isOwn: boolean
  /** The students' names that they may see on a board. */
  names: BoardContext['names']
}

const drawFor = <T>({ isOwn }: Viewer, node: NodeId, draw: () => T): T => (isOwn ? draw() : asOnlookerOf(node, draw))

/** Returns the board of a running node's screen. */
export const drawScreen = (
  { play }: Mission,
  { self, situation, isUnguided }: NodeScreen,
  size: BoardSize,
  viewer: Viewer,
): Board =>
  drawFor(viewer, self.id, () => play.board(self, { size, situation, explored: {}, names: viewer.names, isUnguided }))

/** Returns the mission's pictures of a decision. An onlooker may be shown only `truth`. */
export const explainDecision = ({ play }: Mission, decision: ReviewedDecision, viewer: Viewer): DecisionExplanation =>
  drawFor(viewer, decision.self.id, () => play.explain(decision, viewer.names))
