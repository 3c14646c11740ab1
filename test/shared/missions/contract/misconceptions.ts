import { createMetricFold, meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { roundStartOf, withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { nodeCountForSeed } from './rounds.ts'
import { playTestRound } from '../test-rounds.ts'

/** Number of seeds within which a misconception must cause its failure. */
const SEEDS_MAX = 1_000
const DURATION_MS = 300_000

/**
 * Returns the options for a round of a misconception. Even seeds use the mission's fault plan, and odd seeds use random
 * faults.
 */
export function misconceptionPlan(mission: Mission, rules: string, seed: Seed): HeadlessOptions {
  return withStartPosition(mission, {
    seed,
    rules,
    nodes: nodeCountForSeed(mission, seed),
    durationMs: DURATION_MS,
    chaos: seed % 2 === 0 ? 'default' : 'random',
  })
}

/** Returns the facts up to the first violation of `invariant`, or null if there is none within `factsMax` facts. */
export function playUntilViolation(
  mission: Mission,
  plan: HeadlessOptions,
  invariant: string,
  factsMax = Infinity,
): Fact[] | null {
  const facts: Fact[] = []
  let isViolated = false
  playTestRound(mission, { ...plan, skipDigest: true }, fact => {
    if (isViolated || facts.length >= factsMax) return
    facts.push(fact)
    if (fact.kind === 'violated' && fact.invariant === invariant) isViolated = true
  })
  return isViolated ? facts : null
}

/** Plays a round and returns a metric's final value and whether it misses its objective. */
export function checkObjective(
  mission: Mission,
  plan: HeadlessOptions,
  id: string,
): { value: number; isMissed: boolean } {
  const metric = mission.scoring.metrics[id]
  if (metric === undefined || metric.objective === null)
    throw new Error(`mission ${mission.id} has no objective for a metric ${id}`)
  const { state } = createMetricFold(mission, id, metric, roundStartOf(plan))
  playTestRound(mission, { ...plan, skipDigest: true }, fact => metric.fold(state, fact))
  const value = metric.value(state, plan.durationMs)
  if (value === null) throw new Error(`figure ${id} has no value after a whole round`)
  return { value, isMissed: meetsObjective(metric, value) === false }
}

/**
 * Returns the shortest round in which a misconception misses an objective that correct rules meet. Tries rounds without
 * faults first, then the mission's fault plan.
 */
export function findShortestMiss(
  mission: Mission,
  rules: string,
  metric: string,
): { plan: HeadlessOptions; facts: Fact[] } | null {
  return (
    findShortestMissUnder(mission, rules, metric, 'none') ?? findShortestMissUnder(mission, rules, metric, 'default')
  )
}

function findShortestMissUnder(
  mission: Mission,
  rules: string,
  metric: string,
  chaos: 'none' | 'default',
): { plan: HeadlessOptions; facts: Fact[] } | null {
  let best: { plan: HeadlessOptions; facts: Fact[] } | null = null
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const plan: HeadlessOptions = { ...misconceptionPlan(mission, rules, seed), chaos }
    const facts: Fact[] = []
    playTestRound(mission, { ...plan, skipDigest: true }, fact => facts.push(fact))
    if (facts.length >= (best?.facts.length ?? Infinity)) continue
    if (
      checkObjective(mission, plan, metric).isMissed &&
      !checkObjective(mission, { ...plan, rules: 'good' }, metric).isMissed
    )
      best = { plan, facts }
  }
  return best
}

/** Returns the round that violates `invariant` in the fewest facts, among seeds up to `SEEDS_MAX`. */
export function findShortestViolation(
  mission: Mission,
  rules: string,
  invariant: string,
): { plan: HeadlessOptions; facts: Fact[] } | null {
  let best: { plan: HeadlessOptions; facts: Fact[] } | null = null
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const plan = misconceptionPlan(mission, rules, seed)
    const facts = playUntilViolation(mission, plan, invariant, best?.facts.length)
    if (facts !== null && facts.length < (best?.facts.length ?? Infinity)) best = { plan, facts }
  }
  return best
}
