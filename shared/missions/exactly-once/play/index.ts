import type { ExactlyOnceText } from '#text/missions/exactly-once'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import { isBank } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { ExactlyOnceTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBank } from './bank-board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createBankLessons, createTillLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { drawTill } from './till-board.ts'

export const createPlay = ({ play: t, debrief }: ExactlyOnceText): PlayDefinition<ExactlyOnceTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => (isBank(self) ? drawBank(self, context, t) : drawTill(self, context, t)),
  situations: self => listSituations(self, t),
  idleStatus: (self, situation = null) => describeIdle(self, situation, t),
  bets: createBets(debrief),
  coach: role => (role === 'bank' ? createBankLessons(t) : createTillLessons(t)),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
