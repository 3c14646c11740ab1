import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RunFacts } from './scripted-run.ts'
import { playTestRound } from '../missions/test-rounds.ts'

/** Plays a round of a mission, and returns its facts and cluster. */
export function runMission(mission: Mission, plan: HeadlessOptions): RunFacts {
  const facts: Fact[] = []
  playTestRound(mission, { ...plan, skipDigest: true }, fact => facts.push(fact))
  return { cluster: clusterInfoOf(mission, roundStartOf(plan)), facts }
}
