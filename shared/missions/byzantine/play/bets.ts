// The bets of a general who has nothing to decide.

import type { DebriefText } from '#text/missions/byzantine'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { battleOf, commanderOf, isCommander, isTraitor, movesOf } from '../state.ts'
import type { ByzantineTypes } from '../state.ts'

export const createBets = (t: DebriefText): BetDefinitions<ByzantineTypes> => ({
  commander: {
    values: self =>
      isCommander(self) || isTraitor(self) ? null : [NODE_IDS.indexOf(commanderOf(self)), battleOf(self)],
    isAboutPeer: true,
    question: ([seat]) => t.isCommanderTraitor({ node: nodeAtSeat(seat) }),
    settle(global, _self, [seat]) {
      const traitors = nodesWhere(global, ({ self }) => isTraitor(self))
      return settleYesNoBet(
        traitors.includes(nodeAtSeat(seat)),
        t.traitors({ traitors, traitorCount: traitors.length }),
      )
    },
  },
  attack: {
    values: self => [battleOf(self)],
    question: () => t.hasAnyAttacked,
    settle(global, { id }) {
      const attackers = nodesWhere(global, ({ self }) => self.id !== id && movesOf(self).decision === 'attack')
      return settleYesNoBet(attackers.length > 0, t.attackers({ count: attackers.length }))
    },
  },
})
