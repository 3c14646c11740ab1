import type { CrdtText } from '#text/missions/crdt'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { CrdtTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { describeIdleStatus } from './idle-status.ts'

export const createPlay = ({ play: t, debrief }: CrdtText): PlayDefinition<CrdtTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  bets: createBets(debrief),
  idleStatus: self => describeIdleStatus(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  reviewsBrokenAssumptions: true,
  closing: t.closing,
})
