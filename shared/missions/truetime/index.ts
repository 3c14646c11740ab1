// The mission `truetime`: Spanner's clock intervals, commit wait and snapshot reads. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/truetime'
import type { TruetimeText } from '#text/missions/truetime'
import type { RandomFaultLimits } from '../../sim/model/mission-model.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, Rng } from '../../sim/model/types.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { findClockChange } from '../kit/incident-messages.ts'
import { adversary } from './adversary.ts'
import { couldCause, involvedFacts, subjectOf } from './blame.ts'
import { INITIAL_UNCERTAINTY_MS } from './clock.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard, drawBriefing } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainBadClock, explainDecision } from './play/explain.ts'
import { createPositions } from './play/positions.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { MASTER_COUNT, mastersAmong, timings } from './state.ts'
import type { TrueTimeTypes } from './state.ts'
import { workload } from './workload.ts'

/**
 * The time masters share one secret offset, which defines true time. The other clocks begin in step with the round
 * timer, so that comparing them with it tells a student nothing about that offset.
 */
function drawClockOffsets(nodes: readonly NodeId[], rng: Rng): number[] {
  const offsetMs = rng.between('true time', '', -INITIAL_UNCERTAINTY_MS, INITIAL_UNCERTAINTY_MS)
  return nodes.map(node => (mastersAmong(nodes).includes(node) ? offsetMs : 0))
}

/** Random drift spares the time masters, and three drifts at once stay within the bound. */
const randomLimits: RandomFaultLimits = {
  ...DEFAULT_FAULT_LIMITS,
  'clock-drift': { ...lastsUpTo(60_000), params: { nodes: ['A', 'B', 'C'], msPerSecond: [-30, 30] } },
}

export const createMission = (t: TruetimeText, kit: KitText): Mission<TrueTimeTypes> =>
  defineMission<TrueTimeTypes, Mistake>(t, kit, {
    id: 'truetime',
    version: 5,
    setup: {
      nodes: { min: 3 + MASTER_COUNT, defaultCount: 5 + MASTER_COUNT, max: 7 + MASTER_COUNT },
      botOnlyNodes: MASTER_COUNT,
      timings,
      drawClockOffsets,
      positions: createPositions(t.positions),
    },
    protocol,
    workload,
    stages,
    // An instructor may break the assumptions about clocks. The invariants blame nobody for what follows from that.
    faults: {
      adversary,
      randomLimits,
      allowsClockFaults: true,
      suggested: ['clock-drift/fast', 'clock-drift/slow', 'clock-bump/half', 'one-way/timeMasters'],
      buttonParams: { loss: { share: 80 }, crash: { nodes: ['bot-only'] } },
    },
    scoring: {
      centralMistakes: ['earlyCommit'],
      invariants,
      metrics,
      involvedFacts,
      couldCause,
      subjectOf,
      // Within its bound no clock excuses a mistake: the node's interval already allows for it.
      exposedBy: { 'bounded-drift': [{ find: findClockChange }], 'true-masters': [{ find: findClockChange }] },
    },
    buttons: createButtons(t),
    lesson: { questionFacts: ['external-consistency', 'snapshot-read', 'write-time'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play.board),
      briefingBoard: () => drawBriefing(t.play.board),
      situations: self => listSituations(self, t.play.cards),
      idleStatus: self => describeIdle(self, t.play.idle),
      coach: () => createCoachLessons(t.play),
      explain: ({ violation, ...decision }) =>
        violation !== null && decision.mistake === null
          ? explainBadClock({ ...decision, violation }, t.play)
          : explainDecision({ ...decision, violation }, t.play),
      reviewsBrokenAssumptions: true,
    },
    story: createStory(t.story),
  })

export const trueTime = createMission(texts, kitTexts)
export { trueTime as mission }
