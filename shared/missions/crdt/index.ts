// The mission `crdt`: a shopping list as an add-wins OR-Set. Start reading at or-set.ts, and then protocol.ts.

import { texts } from '#text/missions/crdt'
import type { CrdtText } from '#text/missions/crdt'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { Mission } from '../../sim/model/mission.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, involvedFacts, missedMessages, subjectOf } from './incident.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdleStatus, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createPositions } from './play/positions.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { CrdtTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: CrdtText, kit: KitText): Mission<CrdtTypes> =>
  defineMission<CrdtTypes, Mistake>(t, kit, {
    id: 'crdt',
    version: 5,
    setup: { timings, positions: createPositions(t.positions) },
    protocol,
    workload,
    stages,
    // A correct merge never reads a clock.
    faults: {
      adversary,
      randomLimits: FAULT_LIMITS_WITH_CLOCKS,
      allowsClockFaults: true,
      suggested: ['duplicate/everywhere', 'reorder/swap', 'reorder/farBehind', 'clock-bump/ahead', 'clock-bump/back'],
    },
    scoring: {
      centralMistakes: ['droppedNewTag'],
      invariants,
      metrics,
      involvedFacts,
      subjectOf,
      causedComplaint,
      exposedBy: { earlyAnswer: [{ missed: missedMessages }], 'no-coordination': [{ missed: missedMessages }] },
      couldCause,
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['add-wins', 'convergence', 'read-your-writes'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: self => describeIdleStatus(self, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
      reviewsBrokenAssumptions: true,
    },
    story: createStory(t),
  })

export const crdt = createMission(texts, kitTexts)
export { crdt as mission }
