import type { KitText } from '#text/missions/kit'
import type { ReplicatedLogText } from '#text/missions/replicated-log'
import type { TracedCause } from '../../../sim/model/view/cause.ts'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { ReplicatedLogFactTypes, ReplicatedLogTypes } from '../state.ts'
import { createBets } from './bets.ts'
import { drawBoard } from './board.ts'
import { describeIdle, listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import { explainDecision } from './explain.ts'

export const createPlay = (
  { play: t, debrief }: ReplicatedLogText,
  kit: KitText,
): PlayDefinition<ReplicatedLogTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: (self, level) => listSituations(self, level, t),
  idleStatus: self => describeIdle(self, t.idle),
  bets: createBets(debrief),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  explainCause: (cause: TracedCause<ReplicatedLogFactTypes, Mistake>) =>
    explainCause(cause, { ...t.cause, raft: kit.raft }),
  closing: t.closing,
})
