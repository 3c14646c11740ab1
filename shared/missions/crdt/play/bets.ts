// Compares what a node knew with the true state of the cluster: bets, and the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import type { Bet, BotLogLine } from '../../../sim/model/view/screen.ts'
import { nodesWhere, settleYesNoBet } from '../../kit/debrief.ts'
import type { CrdtText } from '../en.ts'
import { contentOf } from '../metrics.ts'
import { correctVerdict } from '../or-set.ts'
import { isReadable, openQuestion } from '../protocol.ts'
import { itemsOf, stateOf } from '../state.ts'
import type { Action, CrdtTypes, Self } from '../state.ts'

type DebriefText = CrdtText['debrief']

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<CrdtTypes> } => ({
  milk: {
    values: ({ disk }) => (itemsOf(disk).includes('milk') ? [] : null),
    question: () => bets.whoHasMilk,
    answers: bets.noneSomeAll,
    settle(global) {
      const count = nodesWhere(global, ({ self }) => stateOf(self.disk, 'milk').tags.length > 0).length
      const total = global.nodes.length
      return { answerIndex: count === 0 ? 0 : count < total ? 1 : 2, actual: actual.haveMilk(count, total) }
    },
  },
  same: {
    values: () => [],
    question: () => bets.allSame,
    answers: bets.noYes,
    settle(global, { disk }) {
      const count = nodesWhere(global, ({ self }) => contentOf(self.disk) === contentOf(disk)).length
      return settleYesNoBet(count === global.nodes.length, actual.same(count, global.nodes.length))
    },
  },
})

function botLogLine(t: DebriefText['botLog'], self: Self, action: Action): BotLogLine | null {
  if (action.kind === 'answer') {
    const isSeen = self.requests.some(request => request.n === action.request && isReadable(self, request))
    return { text: t.answer(isSeen), isClue: !isSeen }
  }
  const question = openQuestion(self)
  if (action.kind !== 'decide' || question === undefined) return null
  return { text: t.decide(question, action.verdict), isClue: action.verdict !== correctVerdict(question) }
}

export const createDebrief = (t: DebriefText): MissionDebrief<CrdtTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => (action === null ? null : botLogLine(t.botLog, self, action)),
})
