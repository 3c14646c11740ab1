// Finds the state and the card that a review shows for a press. That is nearly always the state in which the press
// reached the node. It is an earlier one if the card had changed or gone by then, or if only a grace period made the
// answer right. Nothing here changes a verdict.

import type { Mission } from '../../sim/model/mission.ts'
import type { Level } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import { canPerform } from './events.ts'
import { judgeAnswer } from './judge-move.ts'
import type { Verdict } from './judge-move.ts'
import type { TimedState } from './recent-states.ts'
import { isNoteAbout, offersAction, situationsOf } from './situations.ts'

/** A state of a node, with the card that it had then. */
interface TimedCard extends TimedState {
  situation: Situation
}

/**
 * Returns the latest of `states`, which are oldest first, in which the verdict's card offered the answer and the answer
 * was as right or wrong as the verdict says. Failing that, returns the latest in which the card was open, if any.
 */
export function findJudgedCard(
  mission: Mission,
  level: Level,
  { situation: judged, mistake }: Verdict,
  answer: PartialAction,
  states: readonly TimedState[],
): TimedCard | undefined {
  if (judged === null) return undefined
  // A wrong Wait is judged on the revision of the card that it names. A right one may be right on any revision.
  const isOffered = ({ self, situation }: TimedCard): boolean =>
    isWait(answer)
      ? mistake === null || isNoteAbout(answer, situation)
      : canPerform(self, answer) && offersAction(situation, answer)
  const fits = (card: TimedCard): boolean =>
    isOffered(card) && (judgeAnswer(mission, card.self, card.situation, answer) === null) === (mistake === null)
  let latest: TimedCard | undefined
  for (const state of states.toReversed()) {
    const situation = situationsOf(mission, level, state.self).find(({ key }) => key === judged.key)
    if (situation === undefined) continue
    const card = { ...state, situation }
    if (fits(card)) return card
    latest ??= card
  }
  return latest
}
