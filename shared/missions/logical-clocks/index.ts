// The mission `logical-clocks`: Lamport clocks, vector clocks and causal delivery. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/logical-clocks'
import type { LogicalClocksText } from '#text/missions/logical-clocks'
import type { Mission } from '../../sim/model/mission.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, involvedFacts, missedDependency, subjectOf } from './incident.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { findContributions } from './play/contributions.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { LogicalClocksTypes } from './state.ts'
import { workload } from './workload.ts'

// A power failure can lose a timestamp that was not yet persisted, and so set back the clock of a correct node.
const { 'power-cut': _powerFailure, ...randomLimits } = FAULT_LIMITS_WITH_CLOCKS

export const createMission = (t: LogicalClocksText, kit: KitText): Mission<LogicalClocksTypes> =>
  defineMission<LogicalClocksTypes, Mistake>(t, kit, {
    id: 'logical-clocks',
    version: 13,
    setup: { timings },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits,
      allowsClockFaults: true,
      suggested: ['reorder/swap', 'reorder/farBehind', 'duplicate/everywhere', 'clock-bump/ahead', 'clock-bump/back'],
    },
    scoring: {
      centralMistakes: ['falseOrder', 'earlyDelivery'],
      invariants,
      metrics,
      causedComplaint,
      subjectOf,
      exposedBy: { earlyDelivery: [{ missed: missedDependency }] },
      involvedFacts,
      couldCause,
      replicationProgress: { unit: t.progressUnit, of: disk => disk.log.length },
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['right-answer', 'clock-condition', 'causal-delivery', 'settled'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: (self, level) => listSituations(self, level, t.play),
      idleStatus: self => describeIdle(self, t.play),
      findContributions: (trace, node) => findContributions(trace, node, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory(t.story),
  })

export const logicalClocks = createMission(texts, kitTexts)
export { logicalClocks as mission }
