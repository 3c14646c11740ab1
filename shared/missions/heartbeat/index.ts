// The mission `heartbeat`: failure detection with heartbeats and timeouts. Start reading at protocol.ts.
//
// Suspecting a peer must pay off, so the fault plan needs long silences, but no student may sit out for more than 30 s.
// Extra nodes that only bots play could crash for longer. They would make a cluster's size differ from its number of
// students, and leave no room in a cluster of six or seven. So the crashes are short and hit the nodes in turn, and a
// partition prolongs each silence while the restarted node's student is already playing again.

import { texts } from '#text/missions/heartbeat'
import type { HeartbeatText } from '#text/missions/heartbeat'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { RandomFaultLimits } from '../../sim/model/mission-model.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo, switchParameter } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, couldCause, couldDelayCause, exposedBy, involvedFacts, subjectOf } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { findContributions } from './play/contributions.ts'
import { createView } from './play/describe.ts'
import { costOf, explainDecision } from './play/explain.ts'
import { illustrateAbsorbedSuspicion } from './play/second-opinion.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { HeartbeatTypes } from './state.ts'
import { workload } from './workload.ts'

const { 'slow-node': _slowNode, ...otherLimits } = DEFAULT_FAULT_LIMITS

/**
 * The limits for random faults. They exclude the `slow-node` fault: a slow node's timers fire late, so the invariants
 * would exempt it for the whole fault.
 */
const randomLimits: RandomFaultLimits = {
  ...otherLimits,
  latency: { ...DEFAULT_FAULT_LIMITS.latency, ...lastsUpTo(90_000) },
  rate: { ...lastsUpTo(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
}

export const createMission = (t: HeartbeatText, kit: KitText): Mission<HeartbeatTypes> =>
  defineMission<HeartbeatTypes, Mistake>(t, kit, {
    id: 'heartbeat',
    version: 12,
    setup: { timings, parameters: { longTimeouts: switchParameter(t.longTimeouts) } },
    protocol,
    workload,
    stages,
    // Nodes measure silence on their own clocks, and the invariants assume that those are accurate.
    faults: {
      adversary,
      randomLimits,
      allowsClockFaults: false,
      suggested: [
        'pause/garbageCollection',
        'pause/stall',
        'latency/slowNotDead',
        'one-way/cannotSend',
        'one-way/cannotReceive',
        'one-way/oneLink',
        'bridge/leader',
        'flapping/slow',
      ],
    },
    scoring: {
      centralMistakes: ['hastySuspicion', 'missedSuspicion', 'staleTrust'],
      invariants,
      metrics,
      couldCause,
      couldDelayCause,
      causedComplaint,
      subjectOf,
      exposedBy,
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['mistake-time', 'detection', 'accuracy', 'suspicion-earned'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation) => describeIdle(self, situation ?? null, t.play),
      findContributions: (trace, node, level) => findContributions(trace, node, level, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play, t.debrief.actual),
      costOf,
      illustrate: (facts, context) => illustrateAbsorbedSuspicion(facts, context, t.play.secondOpinion),
    },
    story: createStory(t.story),
  })

export const heartbeat = createMission(texts, kitTexts)
export { heartbeat as mission }
