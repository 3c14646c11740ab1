import type { OwnRound } from '#shared/lesson/sheets/worksheet.ts'
import { headerOf } from '#shared/recording/header.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import type { RoundPlan } from '#shared/recording/play-headless.ts'
import { missionOf } from '#shared/recording/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

/** Returns a round played by bots, from the perspective of node B. */
export function botsRound(mission: string, plan: Partial<RoundPlan> = {}): OwnRound {
  const scenario = missionOf({ scenario: mission })
  const facts: Fact[] = []
  const whole: RoundPlan = {
    seed: 1,
    nodes: scenario.nodes.usual,
    durationMs: 150_000,
    rules: 'good',
    chaos: 'default',
    ...plan,
  }
  const { settings } = playRound(scenario, whole, fact => facts.push(fact))
  return { header: headerOf(scenario, whole.seed, settings, 'Heron', 1), scenario, facts, node: 'B' }
}
