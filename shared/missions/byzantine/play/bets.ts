// The bets of a general who has nothing to decide, and the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/debrief.ts'
import type { ByzantineText } from '../en.ts'
import { correctDecisionOf } from '../protocol.ts'
import { battleOf, clockAtStep, commanderOf, isCommander, isTraitor, movesOf } from '../state.ts'
import type { Action, ByzantineTypes, Self } from '../state.ts'
import { tallyOf } from '../votes.ts'

type DebriefText = ByzantineText['debrief']

const createBets = (t: DebriefText): { readonly [id: string]: Bet<ByzantineTypes> } => ({
  commander: {
    values: self =>
      isCommander(self) || isTraitor(self) ? null : [NODE_IDS.indexOf(commanderOf(self)), battleOf(self)],
    isAboutPeer: true,
    question: ([seat]) => t.isCommanderTraitor(nodeAtSeat(seat)),
    answers: t.noYes,
    settle(global, _self, [seat]) {
      const traitors = nodesWhere(global, ({ self }) => isTraitor(self))
      return settleYesNoBet(traitors.includes(nodeAtSeat(seat)), t.traitors(traitors))
    },
  },
  attack: {
    values: self => [battleOf(self)],
    question: () => t.hasAnyAttacked,
    answers: t.noYes,
    settle(global, { id }) {
      const attackers = nodesWhere(global, ({ self }) => self.id !== id && movesOf(self).decision === 'attack')
      return settleYesNoBet(attackers.length > 0, t.attackers(attackers.length))
    },
  },
})

/** A traitor's entries look like those of a loyal general, so that the log does not reveal it. */
function botLogLine(self: Self, action: Action | null, t: DebriefText): BotLogLine | null {
  if (isCommander(self)) return null
  if (action?.kind === 'decide')
    return { text: t.decides(action.order, tallyOf(self)), isClue: action.order !== correctDecisionOf(self) }
  const isOverdue = self.requests.length > 0 && self.clockMs > clockAtStep(self, 'relayDeadlineMs')
  return action === null && isOverdue ? { text: t.stillWaits, isClue: true } : null
}

export const createDebrief = (t: DebriefText): MissionDebrief<ByzantineTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLogLine(self, action, t),
})
