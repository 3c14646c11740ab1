// The mission `truetime`: Spanner's clock intervals, commit wait and snapshot reads. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/truetime'
import type { TruetimeText } from '#text/missions/truetime'
import type { Mission, RandomFaultLimits, Rng } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { defineBets } from '../kit/bets.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { couldCause } from './blame.ts'
import { INITIAL_UNCERTAINTY_MS } from './clock.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createBets } from './play/bets.ts'
import { createButtons } from './play/cards.ts'
import { createView, describeBotAction } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createLesson } from './play/lesson.ts'
import { createPositions } from './play/positions.ts'
import { driftStep, outageStep } from './positions/faults.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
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

/**
 * Two clocks drift almost as much as they may. A's does not, so both ends of its interval move away from true time, and
 * a poll helps it before and during a commit wait. First A loses the time masters, then B, and then every node. They
 * take turns because a mistake shows best between a wide interval and a narrow one. In between, one node's messages are
 * slow, and a longer round trip narrows an interval less. The drifts end before the plan starts again in a longer
 * round, since two at once would exceed the bound.
 */
const faultPlan: readonly MissionStep[] = [
  driftStep(['C'], 9, 270_000),
  driftStep(['B'], -9, 270_000),
  { ...outageStep(['A'], 35_000, 85_000), jitterMs: 8_000 },
  {
    do: 'fault',
    atMs: 90_000,
    jitterMs: 20_000,
    type: 'latency',
    params: { from: ['any'], to: ['all'], extraMs: 3_000, spreadMs: 0, share: 100, shape: 'uniform', correlation: 0 },
    durationMs: 40_000,
  },
  { ...outageStep(['B'], 115_000, 85_000), jitterMs: 8_000 },
  {
    do: 'fault',
    atMs: 215_000,
    jitterMs: 8_000,
    type: 'partition',
    params: { side: ['bot-only'] },
    durationMs: 45_000,
  },
]

/** Random drift spares the time masters, and three drifts at once stay within the bound. */
const randomLimits: RandomFaultLimits = {
  ...DEFAULT_FAULT_LIMITS,
  'clock-drift': { ...lastsUpTo(60_000), params: { nodes: ['A', 'B', 'C'], msPerSecond: [-30, 30] } },
}

export const createMission = (t: TruetimeText, kit: KitText): Mission<TrueTimeTypes> =>
  defineMission<TrueTimeTypes, Mistake>(t, kit, {
    id: 'truetime',
    version: 1,
    setup: {
      nodes: { min: 3 + MASTER_COUNT, defaultCount: 5 + MASTER_COUNT, max: 7 + MASTER_COUNT },
      botOnlyNodes: MASTER_COUNT,
      timings,
      drawClockOffsets,
      positions: createPositions(t.positions),
    },
    protocol,
    workload,
    // An instructor may break the assumptions about clocks. The invariants then blame nobody.
    faults: { plan: faultPlan, randomLimits, allowsClockFaults: true },
    scoring: {
      invariants,
      metrics,
      couldCause,
      // No fault is needed for a wrong snapshot.
      couldExpose: (_fault, { invariant }) => invariant !== 'snapshot-read',
    },
    buttons: createButtons(t),
    lesson: createLesson(t.lesson),
    view: createView(t),
    play: createPlay(t.play),
    debrief: {
      bets: defineBets(t.debrief, createBets),
      botLog: (self, action, mistake) => action && describeBotAction(self, action, mistake !== null, t.debrief),
    },
  })

export const trueTime = createMission(texts, kitTexts)
export { trueTime as mission }
