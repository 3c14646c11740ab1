// Scores a challenge by its outcome: the mission's metrics over the whole round against the goal, and the violations.

import { fail } from '../sim/model/assert.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { ChallengeOutcome } from '../sim/model/results.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'
import { createMetricFold, foldMissionMetrics, measureFolds } from './mission-metrics.ts'
import { isUnsafe } from './root-cause.ts'

/** Returns a watcher that takes every fact of a round in order, and gives the outcome if the round were to end now. */
export function watchChallenge(
  mission: Mission,
  round: RoundStart,
): { onFact(fact: Fact): void; outcome(): ChallengeOutcome } {
  const folds = Object.entries(mission.stages.challenge.goal).map(([id, objective]) => {
    const metric = mission.scoring.metrics[id] ?? fail(`the goal of ${mission.id} names the unknown metric ${id}`)
    return createMetricFold(mission, id, { ...metric, objective }, round)
  })
  let violations = 0
  let nowMs: SimMs = 0
  return {
    onFact(fact) {
      nowMs = fact.atMs
      if (fact.kind === 'violated' && isUnsafe(fact)) violations++
      foldMissionMetrics(folds, fact)
    },
    outcome() {
      const objectives = measureFolds(folds, nowMs).map(({ id, value, met }) => ({
        metric: id,
        value,
        isMet: met === true,
      }))
      return { objectives, violations, isMet: violations === 0 && objectives.every(({ isMet }) => isMet) }
    },
  }
}
