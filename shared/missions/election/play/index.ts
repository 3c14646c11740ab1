import type { ElectionText } from '#text/missions/election'
import type { KitText } from '#text/missions/kit'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { ElectionTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = (
  { play: t, debrief }: ElectionText,
  kit: KitText,
): PlayDefinition<ElectionTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t, kit),
  bets: createBets(debrief),
  idleStatus: self => describeIdle(self, t),
  tallyLabels: { declined: t.redirected },
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  closing: t.closing,
})
