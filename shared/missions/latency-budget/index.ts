// The mission `latency-budget`: tail latency in a service that fans out its requests. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/latency-budget'
import type { LatencyBudgetText } from '#text/missions/latency-budget'
import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { defineBets } from '../kit/bets.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createBets } from './play/bets.ts'
import { createButtons } from './play/cards.ts'
import { createView, describeBotAction } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createLesson } from './play/lesson.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { timings } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'
import { workload } from './workload.ts'

/**
 * In addition to the periodic stalls, one node is slow, then 2% of the messages are very late, and then 2% are lost. No
 * node crashes, to show that a long tail needs no outage. The faults are mild enough for a good policy to meet the p99
 * objective in nearly every round, in a cluster of any size.
 */
const faultPlan: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    jitterMs: 8_000,
    type: 'slow-node',
    params: { nodes: ['any'], workMs: 500 },
    durationMs: 50_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'latency',
    params: {
      from: ['all'],
      to: ['all'],
      extraMs: 25_000,
      spreadMs: 5_000,
      share: 2,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 60_000,
  },
  {
    do: 'fault',
    atMs: 200_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 2 },
    durationMs: 60_000,
  },
]

export const createMission = (t: LatencyBudgetText, kit: KitText): Mission<LatencyBudgetTypes> =>
  defineMission<LatencyBudgetTypes, Mistake>(t, kit, {
    id: 'latency-budget',
    version: 2,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, defaultLevel: 'L3', timings },
    protocol,
    workload,
    faults: {
      plan: faultPlan,
      randomLimits: DEFAULT_FAULT_LIMITS,
      // A node with a faulty clock could not meet its deadlines.
      allowsClockFaults: false,
    },
    scoring: {
      invariants,
      metrics,
      couldCause,
      // Only a fault at a node, not one in the network, can explain a queue that is too long.
      couldExpose: ({ nodes }, { invariant }) => invariant !== 'short-line' || nodes.length > 0,
    },
    buttons: createButtons(t.buttons),
    lesson: createLesson(t.lesson),
    view: createView(t),
    debrief: {
      bets: defineBets(t.debrief, createBets),
      botLog: (self, action, mistake) => describeBotAction(self, action, mistake !== null, t.debrief),
    },
    play: createPlay(t.play),
  })

export const latencyBudget = createMission(texts, kitTexts)
export { latencyBudget as mission }
