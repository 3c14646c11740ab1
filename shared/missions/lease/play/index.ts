import type { LeaseText } from '#text/missions/lease'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import { parseRole } from '../state.ts'
import type { LeaseTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { costOf, explainDecision } from './explain.ts'

export const createPlay = ({ play: t, debrief }: LeaseText): PlayDefinition<LeaseTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t.board),
  situations: self => listSituations(self, t.cards),
  bets: createBets(debrief),
  idleStatus: self => describeIdle(self, t.idle),
  coach: role => createLessons(parseRole(role), t),
  explain: (decision, names) => explainDecision(decision, names, t),
  costOf,
  closing: t.closing,
})
