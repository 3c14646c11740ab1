import type { HeartbeatText } from '#text/missions/heartbeat'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { costOf, explainDecision } from './explain.ts'
import { describeIdle } from './idle.ts'

/** Creates the student's screens. `debrief.actual` describes the causes of a silence. */
export const createPlay = ({ play: t, debrief }: HeartbeatText): PlayDefinition<HeartbeatTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  idleStatus: self => describeIdle(self, t),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t, debrief.actual),
  costOf,
  closing: t.closing,
})
