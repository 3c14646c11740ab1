import type { TruetimeText } from '#text/missions/truetime'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { TrueTimeTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { explainBadClock } from './bad-clock.ts'
import { drawBoard, drawBriefing } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = ({ play: t, debrief }: TruetimeText): PlayDefinition<TrueTimeTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t.board),
  briefingBoard: () => drawBriefing(t.board),
  situations: self => listSituations(self, t.cards),
  idleStatus: self => describeIdle(self, t.idle),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: ({ violation, ...decision }) =>
    violation !== null && decision.mistake === null
      ? explainBadClock({ ...decision, violation }, t)
      : explainDecision({ ...decision, violation }, t),
  reviewsBrokenAssumptions: true,
  closing: t.closing,
})
