// A second try at a card of a finished round. The mission's `judge` needs only the node's state, so nothing is
// simulated, and nothing is scored.

import type { JudgedCard } from '../../analysis/decisions/decision.ts'
import { judgeAnswer } from '../../analysis/decisions/judge-move.ts'
import { completeAction } from '../../analysis/decisions/situations.ts'
import { fail } from '../../sim/model/assert.ts'
import { isAnsweredLate } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import { markOptions } from '../moments/marked-options.ts'
import type { MarkedOption } from '../moments/marked-options.ts'
import type { Review } from './reviews.ts'

/** A card that can be answered again. */
export type RepeatableCard = JudgedCard & { situation: Situation }

/** The option that a second try chose, with its verdict. */
export type SecondTry = { optionId: string } & NonNullable<MarkedOption['pressed']>

/** Returns the card of a review, or null if no card offered the move or the student has already found its answer. */
export function cardToRepeat({ source }: Review): RepeatableCard | null {
  if (source === null || source.mistake === null || isAnsweredLate(source) || !source.judged?.situation) return null
  return { ...source.judged, situation: source.judged.situation }
}

/** Judges a wait, or an action with the values that the student entered. Throws if the card does not offer it. */
export function judgeSecondTry(mission: Mission, card: RepeatableCard, answer: PartialAction): SecondTry {
  const mistake = judgeAnswer(mission, card.self, card.situation, answer)
  const action = isWait(answer) ? 'nothing' : completeAction(mission, card.self, answer)
  for (const { id, pressed } of markOptions(mission, { kind: 'move', mistake }, { ...card, action }))
    if (pressed !== null) return { optionId: id, ...pressed }
  return fail(`the card does not offer ${answer.kind}`)
}
