import { createMetricFold, meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { playRound, roundStartOf, withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { nodesFor } from './rounds.ts'

/** Number of seeds within which a misconception must cause its failure. */
const SEEDS_MAX = 1_000
const DURATION_MS = 300_000

/**
 * Returns the options for a round of a misconception. Even seeds use the mission's fault plan, and odd seeds use random
 * faults.
 */
export function wrongPlan(mission: Mission, rules: string, seed: Seed): HeadlessOptions {
  return withStartPosition(mission, {
    seed,
    rules,
    nodes: nodesFor(mission, seed),
    durationMs: DURATION_MS,
    chaos: seed % 2 === 0 ? 'default' : 'random',
  })
}

/** Returns the facts up to the first violation of `invariant`, or null if there is none within `factsMax` facts. */
export function firstViolation(
  mission: Mission,
  plan: HeadlessOptions,
  invariant: string,
  factsMax = Infinity,
): Fact[] | null {
  const facts: Fact[] = []
  let found = false
  playRound(mission, plan, fact => {
    if (found || facts.length >= factsMax) return
    facts.push(fact)
    if (fact.kind === 'breached' && fact.claim === invariant) found = true
  })
  return found ? facts : null
}

/** Plays a round and returns a metric's final value and whether it misses its objective. */
export function missed(mission: Mission, plan: HeadlessOptions, id: string): { value: number; missed: boolean } {
  const metric = mission.metrics[id]
  if (metric === undefined || metric.objective === null)
    throw new Error(`mission ${mission.id} has no objective for a metric ${id}`)
  const { state } = createMetricFold(mission, id, metric, roundStartOf(plan))
  playRound(mission, plan, fact => metric.fold(state, fact))
  const value = metric.value(state, plan.durationMs)
  if (value === null) throw new Error(`figure ${id} has no value after a whole round`)
  return { value, missed: meetsObjective(metric, value) === false }
}

/**
 * Returns the shortest round in which a misconception misses an objective that correct rules meet. Tries rounds without
 * faults first, then the mission's fault plan.
 */
export function shortestMiss(
  mission: Mission,
  rules: string,
  metric: string,
): { plan: HeadlessOptions; facts: Fact[] } | null {
  return shortestMissUnder(mission, rules, metric, 'none') ?? shortestMissUnder(mission, rules, metric, 'default')
}

function shortestMissUnder(
  mission: Mission,
  rules: string,
  metric: string,
  chaos: 'none' | 'default',
): { plan: HeadlessOptions; facts: Fact[] } | null {
  let best: { plan: HeadlessOptions; facts: Fact[] } | null = null
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const plan: HeadlessOptions = { ...wrongPlan(mission, rules, seed), chaos }
    const facts: Fact[] = []
    playRound(mission, plan, fact => facts.push(fact))
    if (facts.length >= (best?.facts.length ?? Infinity)) continue
    if (missed(mission, plan, metric).missed && !missed(mission, { ...plan, rules: 'good' }, metric).missed)
      best = { plan, facts }
  }
  return best
}

/** Returns the round that violates `invariant` in the fewest facts, among seeds up to `SEEDS_MAX`. */
export function shortest(
  mission: Mission,
  rules: string,
  invariant: string,
): { plan: HeadlessOptions; facts: Fact[] } | null {
  let best: { plan: HeadlessOptions; facts: Fact[] } | null = null
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const plan = wrongPlan(mission, rules, seed)
    const facts = firstViolation(mission, plan, invariant, best?.facts.length)
    if (facts !== null && facts.length < (best?.facts.length ?? Infinity)) best = { plan, facts }
  }
  return best
}
