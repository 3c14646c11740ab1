import type { LogicalClocksText } from '#text/missions/logical-clocks'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { LogicalClocksTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { drawTraffic } from './traffic-board.ts'
import type { Traffic } from './traffic.ts'

export const createPlay = ({ play: t, debrief }: LogicalClocksText): PlayDefinition<LogicalClocksTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) =>
    context.chart === undefined ? drawBoard(self, context, t) : drawTraffic(self, context.chart as Traffic, context, t),
  situations: (self, level) => listSituations(self, level, t),
  idleStatus: self => describeIdle(self, t),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
