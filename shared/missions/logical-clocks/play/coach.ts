// The coach of `logical-clocks`: two ordered events, two concurrent ones, and an operation that arrives too early.

import type { PlayText } from '#text/missions/logical-clocks'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE } from '../../kit/play.ts'
import { pairToCompare } from '../protocol.ts'
import type { CausalRelation, Entry, LogicalClocksTypes } from '../state.ts'
import { comparisonPicture, deliveryPicture, drawClocks, ownClockPicture } from './board.ts'
import { inSeatOrder } from './cards.ts'
import { afterDelivering } from './explain.ts'

type Step = ScriptStep<LogicalClocksTypes>
type Lesson = CoachLesson<LogicalClocksTypes>

const operation = (id: string, details: Pick<Entry, 'verb' | 'order' | 'timestamp' | 'dependencies'>): Entry => ({
  id,
  origin: id.charAt(0),
  seq: Number(id.slice(1)),
  ...details,
})

// B, C and D have each delivered A1 and nothing else. E has delivered A1 and D1.
const B1 = operation('B1', { verb: 'pay', order: 1, timestamp: [3, 1, 2, 0, 0, 0], dependencies: [1, 0, 0, 0, 0] })
const C1 = operation('C1', { verb: 'create', order: 3, timestamp: [3, 1, 0, 2, 0, 0], dependencies: [1, 0, 0, 0, 0] })
const C2 = operation('C2', { verb: 'pay', order: 3, timestamp: [4, 1, 0, 3, 0, 0], dependencies: [1, 0, 1, 0, 0] })
const D1 = operation('D1', { verb: 'create', order: 2, timestamp: [3, 1, 0, 0, 2, 0], dependencies: [1, 0, 0, 0, 0] })
const E1 = operation('E1', { verb: 'pay', order: 2, timestamp: [5, 1, 0, 0, 2, 3], dependencies: [1, 0, 0, 1, 0] })

const CREATE_A1: Step = { request: { kind: 'place', verb: 'create', order: 1, session: null } }
const COMPARE: Step = { request: { kind: 'compare' } }
const arrives = (entry: Entry): Step => ({ from: entry.origin, message: { kind: 'operation', entry } })

const RELATION_OF_OPTION: { readonly [option: string]: CausalRelation } = {
  'left-first': 'before',
  'right-first': 'after',
}

const drawWrongAnswer =
  (t: PlayText): Lesson['drawRisk'] =>
  (self, context, option) => {
    const pair = pairToCompare(self)
    const answer = { relation: RELATION_OF_OPTION[option] ?? 'concurrent', color: 'fault', isClaim: true } as const
    return drawClocks(
      pair === null ? ownClockPicture(self, t) : comparisonPicture(self, inSeatOrder(pair), t, answer),
      context,
      t,
    )
  }

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: [CREATE_A1, arrives(B1), COMPARE],
    rightOption: 'left-first',
    sequel: [PAUSE],
    ...t.coach.ordered,
    drawRisk: drawWrongAnswer(t),
  },
  {
    script: [CREATE_A1, arrives(B1), arrives(C1), arrives(C2), COMPARE],
    rightOption: 'concurrent',
    sequel: [PAUSE],
    ...t.coach.concurrent,
    drawRisk: drawWrongAnswer(t),
  },
  {
    script: [CREATE_A1, arrives(E1)],
    rightOption: 'wait',
    sequel: [PAUSE, arrives(D1), PAUSE, { act: { kind: 'apply', message: 1 } }],
    ...t.coach.holdBack,
    drawRisk(self, context) {
      const { held: _held, ...picture } = deliveryPicture(afterDelivering(self, [E1]), E1, t)
      return drawClocks({ ...picture, gaps: { entry: E1, origins: [D1.origin], style: 'missed' } }, context, t)
    },
  },
]
