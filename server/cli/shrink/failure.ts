import { faults } from '#shared/faults/index.ts'
import { createMetricFold, meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { MetricFold } from '#shared/analysis/mission-metrics.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Seed, Settings, SimMs } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

/** Everything needed to reproduce a run, apart from its mission. */
export interface RunSpec {
  seed: Seed
  settings: Settings
  inputs: readonly Input[]
}

/**
 * The failure to preserve while shrinking: either an invariant was violated, or a metric missed its objective while the
 * same run without misconceptions meets it. An objective that correct nodes also miss says nothing about a
 * misconception.
 */
export interface Failure {
  kind: 'invariant' | 'metric'
  id: string
}

/**
 * The time at which a failure first appeared, the number of inputs applied by then, and the number of facts up to and
 * including that millisecond.
 */
export interface FailurePoint {
  atMs: SimMs
  inputs: number
  facts: number
}

/**
 * The interval at which a run may stop and metrics are sampled, in simulated ms. Advancing in slices does not affect
 * the facts.
 */
const SLICE_MS = 1_000

/** Runs a round in slices. Calls `shouldStop` after each slice and each input, and stops when it returns true. */
function play(
  mission: Mission,
  { seed, settings, inputs }: RunSpec,
  sink: (fact: Fact) => void,
  shouldStop: (nowMs: SimMs, inputs: number) => boolean,
): void {
  const sim = startSimulation({ mission, faults, sink, skipDigest: true }, seed, settings)
  let applied = 0
  const runTo = (atMs: SimMs): boolean => {
    while (sim.world.nowMs < atMs && !sim.world.ended) {
      sim.runUntil(Math.min(atMs, sim.world.nowMs - (sim.world.nowMs % SLICE_MS) + SLICE_MS))
      if (shouldStop(sim.world.nowMs, applied)) return false
    }
    return true
  }
  for (const input of inputs) {
    if (!runTo(input.atMs)) return
    sim.submit(input)
    if (shouldStop(sim.world.nowMs, ++applied)) return
  }
  runTo(settings.durationMs)
}

function findViolation(mission: Mission, round: RunSpec, invariant: string): FailurePoint | null {
  let atMs = -1
  let facts = 0
  let point: FailurePoint | null = null
  play(
    mission,
    round,
    fact => {
      if (atMs < 0 || fact.atMs === atMs) facts++
      if (atMs < 0 && fact.kind === 'violated' && fact.invariant === invariant) atMs = fact.atMs
    },
    (_nowMs, inputs) => {
      if (atMs >= 0) point = { atMs, inputs, facts }
      return point !== null
    },
  )
  return point
}

/** Samples a metric at the end of every slice, with the numbers of inputs and facts so far. */
function sampleMetric(
  mission: Mission,
  round: RunSpec,
  { metric, state }: MetricFold,
): (FailurePoint & { value: number | null })[] {
  const values: (FailurePoint & { value: number | null })[] = []
  let facts = 0
  play(
    mission,
    round,
    fact => {
      facts++
      metric.fold(state, fact)
    },
    (atMs, inputs) => {
      if (atMs % SLICE_MS === 0 || inputs === round.inputs.length)
        values.push({ atMs, inputs, facts, value: metric.value(state, atMs) })
      return false
    },
  )
  return values
}

function findMissedObjective(mission: Mission, round: RunSpec, id: string): FailurePoint | null {
  const metric = mission.scoring.metrics[id]
  assert(metric !== undefined, `mission ${mission.id} has no metric ${id}`)
  const values = (run: RunSpec): ReturnType<typeof sampleMetric> =>
    sampleMetric(mission, run, createMetricFold(mission, id, metric, round))
  const missed = values(round).filter(({ value }) => meetsObjective(metric, value) === false)
  if (missed.length === 0) return null
  const met = new Set(
    values(withoutMisconceptions(round)).flatMap(({ atMs, value }) =>
      meetsObjective(metric, value) === true ? [atMs] : [],
    ),
  )
  return missed.find(({ atMs }) => met.has(atMs)) ?? null
}

/** Returns the round with all misconceptions removed. */
const withoutMisconceptions = (round: RunSpec): RunSpec => ({ ...round, settings: { ...round.settings, beliefs: {} } })

/**
 * Runs a round and returns where the failure first appears, or null if it does not. Propagates `AssertionFailed` from
 * the simulation.
 */
export function findFailure(mission: Mission, round: RunSpec, failure: Failure): FailurePoint | null {
  return failure.kind === 'invariant'
    ? findViolation(mission, round, failure.id)
    : findMissedObjective(mission, round, failure.id)
}

/** Returns the round truncated at the point where the failure appeared. */
export function truncateAtFailure(round: RunSpec, { atMs, inputs }: FailurePoint, durationMsMin: number): RunSpec {
  return {
    seed: round.seed,
    settings: { ...round.settings, durationMs: Math.max(durationMsMin, atMs) },
    inputs: [...round.inputs.slice(0, inputs).filter(input => input.kind !== 'end'), { kind: 'end', atMs }],
  }
}
