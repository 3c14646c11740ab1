// The mission `paxos`: one instance of single-decree Paxos chooses each flight's gate. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/paxos'
import type { PaxosText } from '#text/missions/paxos'
import type { Mission } from '../../sim/model/mission.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, couldCause, involvedFacts, subjectOf } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createPositions } from './play/positions.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { PaxosTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: PaxosText, kit: KitText): Mission<PaxosTypes> =>
  defineMission<PaxosTypes, Mistake>(t, kit, {
    id: 'paxos',
    version: 7,
    setup: { timings, positions: createPositions(t) },
    protocol,
    workload,
    stages,
    // The safety of Paxos does not depend on clocks.
    faults: {
      adversary,
      randomLimits: FAULT_LIMITS_WITH_CLOCKS,
      allowsClockFaults: true,
      suggested: [
        'power-cut/leader',
        'power-cut/all',
        'duplicate/everywhere',
        'one-way/cannotSend',
        'one-way/cannotReceive',
        'one-way/oneLink',
      ],
    },
    scoring: {
      centralMistakes: ['ignoredReport'],
      invariants,
      metrics,
      couldCause,
      causedComplaint,
      gravestInvariant: 'agreement',
      subjectOf,
      involvedFacts,
      exposedBy: { tooFewPromises: ['unheard'], notPersisted: ['forgotten'] },
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['adopt-highest', 'chosen-before-said', 'agreement', 'tries'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation = null) => describeIdle(self, situation, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory({ ...t.story, gates: t.play.gates }),
  })

export const paxos = createMission(texts, kitTexts)
export { paxos as mission }
