// The mission `latency-budget`: tail latency in a service that fans out its requests. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/latency-budget'
import type { LatencyBudgetText } from '#text/missions/latency-budget'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import {
  causedComplaint,
  couldCause,
  couldDelayCause,
  involvedFacts,
  messagesOfMissingParts,
  subjectOf,
} from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createButtons } from './play/cards.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { lesson } from './play/lesson.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: LatencyBudgetText, kit: KitText): Mission<LatencyBudgetTypes> =>
  defineMission<LatencyBudgetTypes, Mistake>(t, kit, {
    id: 'latency-budget',
    version: 4,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, timings },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits: DEFAULT_FAULT_LIMITS,
      // A node with a faulty clock could not meet its deadlines.
      allowsClockFaults: false,
      suggested: ['slow-node', 'pause', 'latency'],
    },
    scoring: {
      centralMistakes: ['missedHedge'],
      invariants,
      metrics,
      couldCause,
      couldDelayCause,
      causedComplaint,
      subjectOf,
      exposedBy: { missedHedge: [{ missed: messagesOfMissingParts }] },
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson,
    view: createView(t),
    play: createPlay(t),
    story: createStory(t),
  })

export const latencyBudget = createMission(texts, kitTexts)
export { latencyBudget as mission }
