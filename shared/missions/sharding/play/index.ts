import type { ShardingText } from '#text/missions/sharding'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { ShardingTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = ({ play: t, debrief }: ShardingText): PlayDefinition<ShardingTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t.board),
  situations: self => listSituations(self, t.cards),
  idleStatus: self => describeIdle(self, t),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
