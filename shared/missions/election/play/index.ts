import type { MissionPlay } from '../../../sim/model/view/play.ts'
import type { ElectionTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import type { PlayText } from './en.ts'
import { explainDecision } from './explain.ts'

export const createPlay = (t: PlayText): MissionPlay<ElectionTypes> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t),
  explainCause: cause => explainCause(cause, t.cause),
  closing: { ...t.closing, exam: { ...t.closing.exam, rightIndex: 1 } },
})
