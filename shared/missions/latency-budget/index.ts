// The mission `latency-budget`: tail latency in a service that fans out its requests. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/latency-budget'
import type { LatencyBudgetText } from '#text/missions/latency-budget'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { describeGoalResult } from '../kit/play.ts'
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
import { countPagesInBudget, metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { IN_BUDGET_PERCENT_MIN, LATENCY, timings } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'
import { workload } from './workload.ts'

/**
 * The results of five policies over 30 minutes at L3, for the runbook. The columns are the hedging delay (s), the queue
 * limit, the p99 (s), GETs per page and complete pages per minute. A test checks them against the simulation.
 */
export const POLICY_RESULTS: readonly (readonly string[])[] = [
  ['40', '12', '44', '3', '26'],
  ['20', '12', '28', '3.3', '28'],
  ['8', '6', '23', '3.5', '36'],
  ['8', '1', '60', '5', '24'],
  ['2', '6', '33', '6.8', '35'],
]

export const createMission = (t: LatencyBudgetText, kit: KitText): Mission<LatencyBudgetTypes> =>
  defineMission<LatencyBudgetTypes, Mistake>(t, kit, {
    id: 'latency-budget',
    version: 6,
    setup: { timings, latency: LATENCY },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits: DEFAULT_FAULT_LIMITS,
      // A node with a faulty clock could not meet its deadlines.
      allowsClockFaults: false,
      suggested: [
        'slow-node/overloaded',
        'pause/garbageCollection',
        'latency/slowNotDead',
        'latency/everywhere',
        'latency/heavyTail',
        'latency/bursts',
      ],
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
    lesson: {
      questionFacts: ['in-budget', 'asks', 'short-line', 'bounded-wait', 'whole-means-whole'],
      cueRows: { policies: POLICY_RESULTS },
    },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation) => describeIdle(self, situation ?? null, t.play),
      coach: () => createCoachLessons(t.play),
      goalResult: (facts, node) =>
        describeGoalResult(countPagesInBudget(facts, node), IN_BUDGET_PERCENT_MIN, t.play.goalResult),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory(t),
  })

export const latencyBudget = createMission(texts, kitTexts)
export { latencyBudget as mission }
