import type { ReplicatedLogText } from '#text/missions/replicated-log'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { ReplicatedLogTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = ({ play: t, debrief }: ReplicatedLogText): PlayDefinition<ReplicatedLogTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: (self, level) => listSituations(self, level, t),
  idleStatus: self => describeIdle(self, t.idle),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
