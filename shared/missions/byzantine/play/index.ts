import type { ByzantineText } from '#text/missions/byzantine'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { ByzantineTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'
import { illustrateLimits } from './limits.ts'
import { describeStatus } from './status.ts'
import { unmask } from './unmask.ts'

export const createPlay = ({ play: t, debrief }: ByzantineText): PlayDefinition<ByzantineTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t.board),
  situations: self => listSituations(self, t.cards),
  bets: createBets(debrief),
  idleStatus: self => describeStatus(self, t.status),
  tallyLabels: t.tally,
  resultLabels: t.result,
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  reviewsBrokenAssumptions: true,
  illustrate: (facts, context) => [
    unmask(facts, context, t.unmask),
    ...illustrateLimits(context.size, context.position, t.limits),
  ],
  closing: t.closing,
})
