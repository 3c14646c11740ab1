// Compares what a node knew with the true state of the cluster, as bets.

import type { DebriefText } from '#text/missions/crdt'
import { nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { contentOf } from '../metrics.ts'
import { itemsOf, stateOf } from '../state.ts'
import type { CrdtTypes } from '../state.ts'

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<CrdtTypes> => ({
  milk: {
    values: ({ disk }) => (itemsOf(disk).includes('milk') ? [] : null),
    question: () => bets.whoHasMilk,
    answers: bets.noneSomeAll,
    settle(global) {
      const count = nodesWhere(global, ({ self }) => stateOf(self.disk, 'milk').tags.length > 0).length
      const total = global.nodes.length
      return { answerIndex: count === 0 ? 0 : count < total ? 1 : 2, actual: actual.haveMilk({ count, total }) }
    },
  },
  same: {
    question: () => bets.allSame,
    settle(global, { disk }) {
      const count = nodesWhere(global, ({ self }) => contentOf(self.disk) === contentOf(disk)).length
      return settleYesNoBet(count === global.nodes.length, actual.same({ count, total: global.nodes.length }))
    },
  },
})
