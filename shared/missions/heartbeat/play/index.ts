import type { DebriefText, PlayText } from '#text/missions/heartbeat'
import type { PlayDefinition } from '../../kit/mistakes.ts'
import type { Mistake } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import { costOf, explainDecision } from './explain.ts'

/** Creates the student's screens. `actual` describes the causes of a silence. */
export const createPlay = (t: PlayText, actual: DebriefText['actual']): PlayDefinition<HeartbeatTypes, Mistake> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t, actual),
  costOf,
  complaintCauses: {
    ranTwice: ['earlySuspicion', 'hastySuspicion', 'shortTimeout'],
    timeoutErred: ['earlySuspicion', 'shortTimeout'],
  } satisfies Record<string, Mistake['code'][]>,
  explainCause: cause => explainCause(cause, t),
  discussedLiveness: ['strong-completeness', 'accuracy-returns'],
  closing: t.closing,
})
