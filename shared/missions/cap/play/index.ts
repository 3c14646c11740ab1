import type { CapText } from '#text/missions/cap'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { CapTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawPicture } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { livePicture } from './picture.ts'

export const createPlay = ({ play: t, debrief }: CapText): PlayDefinition<CapTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawPicture(livePicture(self, context, t), context, t),
  situations: self => listSituations(self, t),
  idleStatus: (self, situation) => describeIdle(self, situation ?? null, t),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
