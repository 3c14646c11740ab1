import type { MissionPlay } from '../../../sim/model/view/play.ts'
import type { DebriefText } from '../en.ts'
import type { HeartbeatTypes } from '../state.ts'
import { drawBoard } from './board.ts'
import { listSituations } from './cards.ts'
import { explainCause } from './cause.ts'
import { createLessons } from './coach.ts'
import type { PlayText } from './en.ts'
import { costOf, explainDecision } from './explain.ts'

/** Creates the student's screens. `actual` describes the causes of a silence. */
export const createPlay = (t: PlayText, actual: DebriefText['actual']): MissionPlay<HeartbeatTypes> => ({
  goal: t.goal,
  board: (self, context) => drawBoard(self, context, t),
  situations: self => listSituations(self, t),
  coach: () => createLessons(t),
  explain: (decision, names) => explainDecision(decision, names, t, actual),
  costOf,
  explainCause: cause => explainCause(cause, t),
  discussedLiveness: ['strong-completeness', 'accuracy-returns'],
  closing: { ...t.closing, exam: { ...t.closing.exam, rightIndex: 1 } },
})
