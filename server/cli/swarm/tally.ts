import { findFailure } from '../shrink/failure.ts'
import type { Failure, RunSpec } from '../shrink/failure.ts'
import {
  createMetricFolds,
  foldMissionMetrics,
  meetsObjective,
  measureFolds,
} from '#shared/analysis/mission-metrics.ts'
import type { Measurement } from '#shared/analysis/mission-metrics.ts'
import { sumAvailability } from '#shared/sim/model/availability.ts'
import type { Availability } from '#shared/sim/model/availability.ts'
import { watchAvailability } from '#shared/analysis/served.ts'
import { playHeadlessRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Seed, SimMs } from '#shared/sim/model/types.ts'
import type { FactOf, Severity } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'

/** The summary of one run. It is plain JSON, and small if nothing was violated. */
export interface RunSummary {
  facts: number
  /** Null after an error. */
  availability: Availability | null
  /** For each violated invariant, the first violation and the number of violations. */
  violated: { first: FactOf<'violated'>; violations: number }[]
  /** The final values of the mission's metrics, in the order of their declaration. */
  values: (number | null)[]
  /**
   * Whether the misconception (the deliberately wrong rule set under test) missed a metric's objective that the correct
   * rules meet with the same seed.
   */
  exposed: boolean
  /** The error that the simulation threw, if any. The other fields are then meaningless. */
  error: string | null
}

/** Runs one round. Returns an error in the result instead of throwing it, so that the remaining seeds still run. */
export function runAndSummarize(mission: Mission, options: HeadlessOptions): RunSummary {
  try {
    return summarizeRun(mission, options)
  } catch (error) {
    return failedRun(error)
  }
}

/** Returns the summary of a run that threw `error`. */
export function failedRun(error: unknown): RunSummary {
  const message = error instanceof Error ? error.message : String(error)
  return { facts: 0, availability: null, violated: [], values: [], exposed: false, error: message }
}

function summarizeRun(mission: Mission, options: HeadlessOptions): RunSummary {
  const folds = createMetricFolds(mission, roundStartOf(options))
  const violated: RunSummary['violated'] = []
  const service = watchAvailability(mission)
  const { sim, settings, inputs } = playHeadlessRound(mission, { ...options, skipDigest: true }, fact => {
    foldMissionMetrics(folds, fact)
    service.onFact(fact)
    if (fact.kind !== 'violated') return
    const known = violated.find(({ first }) => first.invariant === fact.invariant)
    if (known === undefined) violated.push({ first: fact, violations: 1 })
    else known.violations++
  })
  const measurements = measureFolds(folds, options.durationMs)
  const values = measurements.map(({ value }) => value)
  const exposed =
    findExposingMetric(mission, options.rules, { seed: options.seed, settings, inputs }, measurements) !== null
  return { facts: sim.world.factCount, availability: service.result(), violated, values, exposed, error: null }
}

/**
 * Returns the metric whose objective the misconception named by `rules` is expected to miss, provided that this run
 * misses it and the correct rules meet it. Otherwise returns null.
 */
export function findExposingMetric(
  mission: Mission,
  rules: string,
  round: RunSpec,
  measurements: readonly Measurement[],
): Metric | null {
  const { missesObjective } = mission.protocol.misconceptions[rules] ?? {}
  const missed = measurements.find(({ id, met }) => id === missesObjective && met === false)
  if (missed === undefined) return null
  return findFailure(mission, round, { kind: 'metric', id: missed.id }) === null ? null : missed.metric
}

/** How often an invariant was violated, and its first violation. */
export interface InvariantTotal {
  severity: Severity
  seeds: number
  violations: number
  first: { seed: Seed; violation: FactOf<'violated'> } | null
}
/**
 * A metric's values over all seeds that had one. `evaluated` counts those compared with an objective, and `met` those
 * that met it.
 */
export interface MetricTotal {
  values: number[]
  met: number
  evaluated: number
}
/** The first seed with a failure. `atMs` is null if the failure is a missed objective. */
export interface FirstFailure {
  failure: Failure
  seed: Seed
  atMs: SimMs | null
}

/**
 * Aggregated results of many runs. Summaries must be added in seed order, so that the result does not depend on the
 * number of workers.
 */
export class SwarmTotals {
  readonly mission: Mission
  readonly rules: string
  seeds = 0
  facts = 0
  /** The requests of all seeds. */
  availability: Availability = { served: 0, ended: 0 }
  /** Number of seeds with a violation. */
  failingSeeds = 0
  /**
   * Number of seeds in which the misconception missed its objective. `flaggedSeeds` counts seeds with that or a
   * violation.
   */
  exposedSeeds = 0
  flaggedSeeds = 0
  readonly invariants: Map<string, InvariantTotal>
  readonly metrics: Map<string, MetricTotal>
  /** Seeds for which the simulation threw an error. */
  readonly errors: { seed: Seed; message: string }[] = []
  #exposed: FirstFailure | null = null

  constructor(mission: Mission, rules: string) {
    this.mission = mission
    this.rules = rules
    this.invariants = new Map(
      Object.entries(mission.scoring.invariants).map(([id, { severity }]) => [
        id,
        { severity, seeds: 0, violations: 0, first: null },
      ]),
    )
    this.metrics = new Map(Object.keys(mission.scoring.metrics).map(id => [id, { values: [], met: 0, evaluated: 0 }]))
  }

  add(seed: Seed, { facts, availability, violated, values, exposed, error }: RunSummary): void {
    this.seeds++
    this.facts += facts
    if (availability !== null) this.availability = sumAvailability([this.availability, availability])
    if (error !== null) this.errors.push({ seed, message: error })
    if (violated.length > 0) this.failingSeeds++
    if (violated.length > 0 || exposed) this.flaggedSeeds++
    for (const { first, violations } of violated) {
      const total = this.invariants.get(first.invariant)
      if (total === undefined) continue
      total.seeds++
      total.violations += violations
      total.first ??= { seed, violation: first }
    }
    let index = 0
    for (const [id, total] of this.metrics) {
      const value = values[index++] ?? null
      const metric = this.mission.scoring.metrics[id]
      if (value === null || metric === undefined) continue
      total.values.push(value)
      const met = meetsObjective(metric, value)
      if (met !== null) total.evaluated++
      if (met === true) total.met++
    }
    if (exposed) {
      this.exposedSeeds++
      this.#exposed ??= {
        failure: { kind: 'metric', id: this.mission.protocol.misconceptions[this.rules]?.missesObjective ?? '' },
        seed,
        atMs: null,
      }
    }
  }

  /**
   * The first occurrence of the misconception's known failure. Null if it never occurred, and for the correct rules.
   */
  get expectedFailure(): FirstFailure | null {
    const breaks = this.mission.protocol.misconceptions[this.rules]?.violates ?? []
    return this.#firstOf(breaks) ?? this.#exposed
  }

  /** The first occurrence of the misconception's known failure or, failing that, of any violation. */
  get first(): FirstFailure | null {
    return this.expectedFailure ?? this.#firstOf([...this.invariants.keys()])
  }

  #firstOf(invariants: readonly string[]): FirstFailure | null {
    const firsts = invariants.flatMap((id): FirstFailure[] => {
      const first = this.invariants.get(id)?.first ?? null
      return first === null
        ? []
        : [{ failure: { kind: 'invariant', id }, seed: first.seed, atMs: first.violation.atMs }]
    })
    return firsts.toSorted((a, b) => a.seed - b.seed || (a.atMs ?? 0) - (b.atMs ?? 0))[0] ?? null
  }
}
