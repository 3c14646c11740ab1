import type { PlayText } from '#text/missions/logical-clocks'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { LogicalClocksTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { drawTraffic } from './traffic-board.ts'
import type { Traffic } from './traffic.ts'

export const createPlay = (t: PlayText): PlayDefinition<LogicalClocksTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) =>
    context.chart === undefined ? drawBoard(self, context, t) : drawTraffic(self, context.chart as Traffic, context, t),
  situations: (self, level) => listSituations(self, level, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  explainCause: cause => explainCause(cause, t),
  closing: t.closing,
})
