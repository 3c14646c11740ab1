import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { randomStepsForRound } from '#shared/chaos/random-plan.ts'
import { historyOf } from '#shared/export/history.ts'
import { adversaryBetween } from '#shared/missions/kit/stages.ts'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { clusterInfoOf, createWorld, nodeIds } from '#shared/sim/create-world.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { startsCooperatively } from '#shared/sim/model/stages.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import type { World } from '#shared/sim/model/world.ts'
import { verdictOf } from '../../consistency/verdict-of.ts'
import type { RunFacts } from '../../invariants/scripted-run.ts'
import { createHistoryChecker } from '../../sim/history-checker.ts'
import { hasTestPlan, playTestRound } from '../test-rounds.ts'

/** Returns a registered mission. Throws if the id is unknown. */
export function missionOf(id: string): Mission {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`no mission ${id}`)
  return mission
}

/** Returns the shell command that reproduces a round, or the call if the round has a test plan. */
export function reproCommand(id: string, plan: HeadlessOptions): string {
  if (plan.chaos === 'default' && hasTestPlan(plan))
    return `playTestRound(missions['${id}'], ${JSON.stringify(plan)}, console.log)`
  const level = plan.level === undefined || plan.level === 'L2' ? '' : ` --level ${plan.level}`
  return `npm run -s netsplit -- sim --mission ${id} --seed ${plan.seed} --rules ${plan.rules} --chaos ${typeof plan.chaos === 'string' ? plan.chaos : 'a plan'} --minutes ${plan.durationMs / 60_000} --nodes ${plan.nodes}${level}${plan.position === undefined ? '' : ` --position ${plan.position}`}`
}

/** Cycles through the cluster sizes that the mission allows. */
export function nodeCountForSeed(mission: Mission, seed: Seed): number {
  const { min, max } = mission.setup.nodes
  return min + (seed % (max - min + 1))
}

/**
 * Returns options for six minutes of random faults and four without, which is the longest that any mission may take to
 * recover. Every tenth seed uses the timings of L0.
 */
export function correctRulesPlan(mission: Mission, seed: Seed): HeadlessOptions {
  return {
    seed,
    nodes: nodeCountForSeed(mission, seed),
    durationMs: 600_000,
    rules: 'good',
    chaos: 'random',
    level: seed % 10 === 0 ? 'L0' : 'L2',
  }
}

/** Like `correctRulesPlan`, with the adversary and the clients of one of the first two stages. */
export function adversaryPlan(mission: Mission, seed: Seed, durationMs = 600_000): HeadlessOptions {
  const round = correctRulesPlan(mission, seed)
  // The last random step ends all faults, the adversary included.
  const steps = [adversaryBetween(0, durationMs), ...randomStepsForRound(mission, seed, round.nodes, durationMs)]
  const chaos = { format: PLAN_FORMAT, title: 'adversary', missionId: mission.id, seed, steps } as const
  const stage = seed % 4 < 2 ? 'guided' : 'unguided'
  const playedBy = Array.from({ length: round.nodes }, () => 'student' as const)
  // Half of a stage's rounds have the setup that students in all seats would get.
  const isCooperative = seed % 8 >= 4 && startsCooperatively(mission, { stage, position: round.position, playedBy })
  return { ...round, durationMs, chaos, stage, ...(isCooperative && { isCooperative }) }
}

/** A finished round of bots. */
export interface RoundOutcome extends RunFacts {
  plan: HeadlessOptions
  inputs: Input[]
  world: World
  violations: FactOf<'violated'>[]
  metrics: { readonly [id: string]: number | null }
}

/** Returns the mission's metrics that declare percentile bounds. */
export function metricsWithBounds(mission: Mission): [id: string, Metric][] {
  return Object.entries(mission.scoring.metrics).filter(
    ([, metric]) => Object.keys(metric.percentileBounds ?? {}).length > 0,
  )
}

/**
 * Plays a round of bots and checks its facts against the simulation model. A thrown error includes the command that
 * reproduces it. `mission` may replace the registered mission with a variant.
 */
export function playChecked(id: string, plan: HeadlessOptions, mission = missionOf(id)): RoundOutcome {
  const facts: Fact[] = []
  const ids = nodeIds(plan.nodes)
  const settings = headlessRoundSettings(mission, plan)
  const historyChecker = createHistoryChecker(createWorld(mission, plan.seed, settings), settings, faults)
  const cluster = { nodes: ids, timings: mission.setup.timings(settings.level), majority: (ids.length >> 1) + 1 }
  const metrics = metricsWithBounds(mission).map(([name, metric]) => ({ name, metric, state: metric.init(cluster) }))
  try {
    const { sim, inputs } = playTestRound(mission, { ...plan, skipDigest: true }, (fact: Fact) => {
      for (const { metric, state } of metrics) metric.fold(state, fact)
      facts.push(fact)
      historyChecker.check(fact)
    })
    historyChecker.finish(sim.world)
    return {
      plan,
      inputs,
      facts,
      world: sim.world,
      cluster: clusterInfoOf(mission, roundStartOf(plan)),
      violations: facts.filter(fact => fact.kind === 'violated'),
      metrics: Object.fromEntries(
        metrics.map(({ name, metric, state }) => [name, metric.value(state, plan.durationMs)]),
      ),
    }
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : String(error)}\nRepeat: ${reproCommand(id, plan)}`, {
      cause: error,
    })
  }
}

/** Formats a violation for a test failure message. */
export function formatViolation(id: string, violation: FactOf<'violated'>): string {
  return `${violation.invariant}: ${missionOf(id).scoring.invariants[violation.invariant]?.sentence(violation.values) ?? violation.key}`
}

/** Returns the verdict of the linearizability checker on the history of a round's clients. */
export function linearizabilityOf({ workload }: Mission, { facts }: RunFacts): string {
  const history = historyOf(facts, workload.history ?? fail('a linearizable mission needs a history'))
  return verdictOf(history)
}
