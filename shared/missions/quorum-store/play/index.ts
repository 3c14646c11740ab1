import type { QuorumStoreText } from '#text/missions/quorum-store'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { QuorumStoreTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = ({ play: t, debrief }: QuorumStoreText): PlayDefinition<QuorumStoreTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  idleStatus: (self, situation) => describeIdle(self, situation ?? null, t),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
