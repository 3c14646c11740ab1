import type { StudentRound } from '#shared/lesson/sheets/worksheet.ts'
import { createHeader } from '#shared/recording/header.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { missionOf } from '#shared/missions/index.ts'
import { playTestRound } from '../../missions/test-rounds.ts'

/** Returns a round played by bots, from the perspective of node B. */
export function botsRound(missionId: string, plan: Partial<HeadlessOptions> = {}): StudentRound {
  const mission = missionOf({ missionId })
  const facts: Fact[] = []
  const options: HeadlessOptions = {
    seed: 1,
    nodes: mission.setup.nodes.defaultCount,
    durationMs: 150_000,
    rules: 'good',
    chaos: 'default',
    ...plan,
  }
  const { settings } = playTestRound(mission, options, fact => facts.push(fact))
  return { header: createHeader(mission, options.seed, settings, 'Heron', 1), mission, facts, node: 'B' }
}
