import { faults } from '#shared/faults/index.ts'
import { botSettings, playRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { createWorld, nodeIds } from '#shared/sim/create.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { createHistoryChecker } from '../../sim/history-checker.ts'

/** The mission of the registry with this id. */
export function missionOf(id: string): Mission {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`no mission ${id}`)
  return mission
}

/** The one command that plays this very round again. */
export function repeat(id: string, plan: HeadlessOptions): string {
  const level = plan.level === undefined || plan.level === 'L2' ? '' : ` --level ${plan.level}`
  return `npm run -s netsplit -- sim --mission ${id} --seed ${plan.seed} --rules ${plan.rules} --chaos ${typeof plan.chaos === 'string' ? plan.chaos : 'a plan'} --minutes ${plan.durationMs / 60_000} --nodes ${plan.nodes}${level}${plan.position === undefined ? '' : ` --position ${plan.position}`}`
}

/** A cluster of every size the mission allows, in turn. */
export function nodesFor(mission: Mission, seed: Seed): number {
  const { min, max } = mission.nodes
  return min + (seed % (max - min + 1))
}

/**
 * Hostile chaos for six minutes, then four in which nothing breaks: as long as any mission may take to return. Every
 * tenth round at the pace of L0, whose timings are others.
 */
export function goodPlan(mission: Mission, seed: Seed): HeadlessOptions {
  return {
    seed,
    nodes: nodesFor(mission, seed),
    durationMs: 600_000,
    rules: 'good',
    chaos: 'random',
    level: seed % 10 === 0 ? 'L0' : 'L2',
  }
}

export interface Outcome {
  violations: FactOf<'breached'>[]
  metrics: { readonly [id: string]: number | null }
}

/** Figures of a mission that state in how many rounds they keep within which bounds. */
export function sharedMetrics(mission: Mission): [id: string, Metric][] {
  return Object.entries(mission.metrics).filter(([, metric]) => (metric.percentileBounds ?? []).length > 0)
}

/** Plays a round of bots under the eyes of physics. What goes wrong is thrown with the command that repeats it. */
export function playWatched(id: string, plan: HeadlessOptions): Outcome {
  const mission = missionOf(id)
  const violations: FactOf<'breached'>[] = []
  const ids = nodeIds(plan.nodes)
  const settings = botSettings(mission, plan)
  const laws = createHistoryChecker(createWorld(mission, plan.seed, settings), settings, faults)
  const cluster = { nodes: ids, timings: mission.timings(settings.level), majority: (ids.length >> 1) + 1 }
  const metrics = sharedMetrics(mission).map(([name, metric]) => ({ name, metric, state: metric.init(cluster) }))
  try {
    const { sim } = playRound(mission, plan, (fact: Fact) => {
      for (const { metric, state } of metrics) metric.fold(state, fact)
      if (fact.kind === 'breached') violations.push(fact)
      laws.check(fact)
    })
    laws.finish(sim.world)
    return {
      violations,
      metrics: Object.fromEntries(
        metrics.map(({ name, metric, state }) => [name, metric.value(state, plan.durationMs)]),
      ),
    }
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : String(error)}\nRepeat: ${repeat(id, plan)}`, {
      cause: error,
    })
  }
}

/** What a breach says, for a failure. */
export function inWords(id: string, violation: FactOf<'breached'>): string {
  return `${violation.claim}: ${missionOf(id).invariants[violation.claim]?.sentence(violation.values) ?? violation.key}`
}
