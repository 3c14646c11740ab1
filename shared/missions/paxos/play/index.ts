import type { TracedCause } from '../../../sim/model/view/cause.ts'
import type { MissionPlay } from '../../../sim/model/view/play.ts'
import type { PaxosFactTypes, PaxosTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import type { PlayText } from './en.ts'
import { explainDecision } from './explain.ts'

export const createPlay = (t: PlayText): MissionPlay<PaxosTypes> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  explainCause: (cause: TracedCause<PaxosFactTypes>) => explainCause(cause, t),
  closing: { ...t.closing, exam: { ...t.closing.exam, rightIndex: 1 } },
})
