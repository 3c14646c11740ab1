// The mission `sharding`: key-range shards, rebalancing and a hot spot. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/sharding'
import type { ShardingText } from '#text/missions/sharding'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { describeGoalResult } from '../kit/play.ts'
import { adversary } from './adversary.ts'
import { involvedFacts, missedMessages, subjectOf } from './incident.ts'
import { couldCause, invariants } from './invariants.ts'
import { IN_TIME_PERCENT_MIN, countClientsInTime, metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { ShardingTypes } from './state.ts'
import { workload } from './workload.ts'

export function createMission(t: ShardingText, kit: KitText): Mission<ShardingTypes> {
  const mission: Mission<ShardingTypes> = defineMission<ShardingTypes, Mistake>(t, kit, {
    id: 'sharding',
    version: 10,
    setup: { timings },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits: { ...DEFAULT_FAULT_LIMITS, loss: { ...DEFAULT_FAULT_LIMITS.loss, ...lastsUpTo(90_000) } },
      // Service time is measured on the node's clock, so a fast clock would raise the node's throughput.
      allowsClockFaults: false,
      suggested: ['slow-node/overloaded', 'duplicate/everywhere', 'pause/garbageCollection'],
      buttonParams: { latency: { extraMs: 10_000 } },
    },
    scoring: {
      centralMistakes: ['staleInstall'],
      invariants,
      metrics,
      involvedFacts,
      subjectOf,
      exposedBy: { staleInstall: ['duplicated'], earlyDelete: [{ missed: missedMessages }] },
      couldCause,
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['busiest', 'p95', 'no-old-owner', 'hops'] },
    view: createView(t, kit),
    play: {
      board: (self, context) => drawBoard(self, context, t.play.board),
      situations: self => listSituations(self, t.play.cards),
      idleStatus: self => describeIdle(self, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
      goalResult: (facts, node) =>
        describeGoalResult(countClientsInTime(facts, node), IN_TIME_PERCENT_MIN, t.play.goalResult),
      counterfactual: {
        question: t.counterfactual.question,
        answer: (round, fork) => t.counterfactual.answer({ ...round, forkRight: fork.right, forkWrong: fork.wrong }),
        load: async () => (await import('./replication.ts')).withReplication(mission),
      },
    },
    story: createStory(t.story),
  })
  return mission
}

export const sharding = createMission(texts, kitTexts)
export { sharding as mission }
