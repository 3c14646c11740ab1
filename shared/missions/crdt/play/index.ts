import type { MissionPlay } from '../../../sim/model/view/play.ts'
import type { CrdtTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import type { PlayText } from './en.ts'
import { explainDecision } from './explain.ts'
import { describeIdleStatus } from './idle-status.ts'

export const createPlay = (t: PlayText): MissionPlay<CrdtTypes> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  idleStatus: self => describeIdleStatus(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  reviewsBrokenAssumptions: true,
  explainCause: cause => explainCause(cause, t),
  closing: { ...t.closing, exam: { ...t.closing.exam, rightIndex: 2 } },
})
