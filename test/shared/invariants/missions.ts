import { playRound, startOf } from '#shared/recording/play-headless.ts'
import type { RoundPlan } from '#shared/recording/play-headless.ts'
import { clusterOf } from '#shared/sim/create.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Told } from './stage.ts'

/** Plays a round of a mission, and returns its facts and cluster. */
export function toldBy(scenario: Scenario, plan: RoundPlan): Told {
  const facts: Fact[] = []
  playRound(scenario, plan, fact => facts.push(fact))
  return { cluster: clusterOf(scenario, startOf(plan)), facts }
}
