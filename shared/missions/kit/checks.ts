// Helpers with which a mission declares its invariants and metrics. Each is a fold: a state that is updated with every
// fact of the run. They contain no text. This module also has the metrics that several missions share.

import {
  availabilityOf,
  createAvailabilityState,
  foldAvailability,
  percentServed,
} from '../../sim/model/availability.ts'
import type { AvailabilityState } from '../../sim/model/availability.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { createHistogram, percentileMs, recordDuration } from '../../sim/model/histogram.ts'
import type { Histogram } from '../../sim/model/histogram.ts'
import type { ClusterInfo, InvariantCheck } from '../../sim/model/invariant.ts'
import type { Metric, MetricTotals } from '../../sim/model/metric.ts'
import type { Json, MissionTypes, NodeId, SimMs } from '../../sim/model/types.ts'

/**
 * Declares an invariant. `T` is the type of its state, and `S` holds the types of the mission whose facts it reads. The
 * result hides both types, so that one table can hold all invariants of a mission.
 */
export function defineInvariant<T, S extends MissionTypes>(check: InvariantCheck<T, S>): InvariantCheck {
  // The engine passes an invariant only its own state and the facts of its own mission.
  return check as unknown as InvariantCheck
}

/** Maps a read or a write to its call in the history of a register, as `HistorySpec.call`. */
export const registerCall = (
  operation: { kind: 'read'; key: string } | { kind: 'write'; key: string; value: Json },
) => ({
  f: operation.kind,
  key: operation.key,
  arg: operation.kind === 'write' ? operation.value : null,
})

/** A metric without its title. */
export type MetricDefinition = Omit<Metric, 'title'>

/** What every metric declares. Without an `objective`, it is only shown. */
type MetricFold<T, S extends MissionTypes> = Pick<Metric, 'unit' | 'percentileBounds'> & {
  objective?: Metric['objective']
  init(cluster: ClusterInfo<S>): T
  fold(state: T, fact: Fact<S>): void
}

/**
 * Declares a metric. `T` is the type of its state, and `S` holds the types of the mission whose facts it reads.
 * `Metric` documents the members.
 */
export const defineMetric = <T extends object, S extends MissionTypes = MissionTypes>(
  metric: MetricFold<T, S> & {
    value(state: T, nowMs: SimMs): number | null
    totals?: { at(state: T, nowMs: SimMs): MetricTotals; value(increase: MetricTotals): number | null }
  },
): MetricDefinition => ({ objective: null, ...metric })

/** Returns `value` and `totals` for a metric that depends only on running totals, and so works for any time window. */
export function metricMembersFromTotals<T, Totals extends MetricTotals>(
  at: (state: T, nowMs: SimMs) => Totals,
  value: (totals: Totals) => number | null,
) {
  return { totals: { at, value }, value: (state: T, nowMs: SimMs) => value(at(state, nowMs)) }
}

/** Declares a metric whose value is one running total. */
export function sumMetric<T extends object, S extends MissionTypes>(
  definition: MetricFold<T, S> & { sum: (state: T, nowMs: SimMs) => number },
): MetricDefinition {
  const { sum, ...metric } = definition
  const totalsAt = (state: T, nowMs: SimMs) => ({ sum: sum(state, nowMs) })
  return defineMetric<T, S>({ ...metric, ...metricMembersFromTotals(totalsAt, totals => totals.sum) })
}

export type Fraction = { numerator: number; denominator: number }

/** Returns a whole percentage, whole milliseconds, or a count with one decimal. Null if the denominator is 0. */
function roundFraction({ numerator, denominator }: Fraction, unit: Metric['unit']): number | null {
  if (denominator === 0) return null
  if (unit === 'count') return Math.round((10 * numerator) / denominator) / 10
  return Math.round(((unit === 'percent' ? 100 : 1) * numerator) / denominator)
}

/** Declares a metric that divides one running total by another, such as a share or a mean. */
export const ratioMetric = <T extends object, S extends MissionTypes>({
  fraction,
  ...metric
}: MetricFold<T, S> & { fraction: (state: T, nowMs: SimMs) => Fraction }): MetricDefinition =>
  defineMetric<T, S>({ ...metric, ...metricMembersFromTotals(fraction, totals => roundFraction(totals, metric.unit)) })

/** Returns a metric for the number of facts that match. It has no objective. */
export const countMetric = <S extends MissionTypes>(matches: (fact: Fact<S>) => boolean): MetricDefinition =>
  sumMetric<{ count: number }, S>({
    unit: 'count',
    init: () => ({ count: 0 }),
    fold(state, fact) {
      if (matches(fact)) state.count++
    },
    sum: ({ count }) => count,
  })

/** Returns a metric for the number of facts that match `count`, divided by the number that match `per`. */
export const countRatio = <S extends MissionTypes>({
  count,
  per,
  ...metric
}: Pick<MetricFold<Fraction, S>, 'unit' | 'objective'> & Record<'count' | 'per', (fact: Fact<S>) => boolean>) =>
  ratioMetric<Fraction, S>({
    ...metric,
    init: () => ({ numerator: 0, denominator: 0 }),
    fold(state, fact) {
      if (count(fact)) state.numerator++
      if (per(fact)) state.denominator++
    },
    fraction: state => ({ ...state }),
  })

/** Returns a metric for the share served, as a round's result has it. It has no objective. */
export const servedShare = <S extends MissionTypes>(isServed: (reply: S['reply']) => boolean): MetricDefinition =>
  defineMetric<AvailabilityState, S>({
    unit: 'percent',
    init: createAvailabilityState,
    fold: (state, fact) => foldAvailability(state, fact, ({ reply }) => isServed(reply)),
    ...metricMembersFromTotals(
      (state: AvailabilityState) => ({ overdue: 0, ...availabilityOf(state) }),
      // A complaint, or a reply to an overdue request, can correct the counts of an earlier time window.
      ({ served, ended, overdue }) =>
        percentServed({ served: Math.max(0, served), ended, overdue: Math.max(0, overdue) }),
    ),
  })

/** Returns the members of a metric whose value is a percentile of a histogram in its state. */
export const percentileMembers = <T>(histogramOf: (state: T) => Histogram, percent: number) =>
  metricMembersFromTotals(
    (state: T) => ({ ...histogramOf(state).buckets, count: histogramOf(state).count }),
    ({ count, ...buckets }) => percentileMs({ count, buckets }, percent),
  )

/** Returns a metric for the median latency of the requests that got a reply of the given kind. */
export const medianLatency = (replyKind: string, objectiveMs: number): MetricDefinition =>
  defineMetric<Histogram>({
    unit: 'ms',
    init: createHistogram,
    fold(histogram, fact) {
      if (fact.kind === 'replied' && fact.reply.kind === replyKind) recordDuration(histogram, fact.tookMs)
    },
    ...percentileMembers((histogram: Histogram) => histogram, 50),
    objective: { atMost: objectiveMs },
  })

export interface RecoveryState {
  activeFaults: string[]
  /** When the last fault ended, or null while one is active. */
  healedAtMs: SimMs | null
  recoveredAtMs: SimMs | null
}

/** A cluster that has not recovered since the last heal has no recovery time until this long has passed. */
const UNRECOVERED_AFTER_MS = 120_000

/** Records the start or the end of a fault, after which the cluster must recover anew. Ignores other facts. */
export function trackFaults(state: RecoveryState, fact: Fact): void {
  if (fact.kind !== 'fault-started' && fact.kind !== 'fault-ended') return
  const others = state.activeFaults.filter(fault => fault !== fact.fault)
  state.activeFaults = fact.kind === 'fault-started' ? [...others, fact.fault] : others
  state.healedAtMs = state.activeFaults.length === 0 ? fact.atMs : null
  state.recoveredAtMs = null
}

/** Returns the time from the last heal to the recovery. Null during a fault. */
export function recoveryMs({ healedAtMs, recoveredAtMs }: RecoveryState, nowMs: SimMs): number | null {
  if (healedAtMs === null) return null
  if (recoveredAtMs !== null) return recoveredAtMs - healedAtMs
  return nowMs - healedAtMs > UNRECOVERED_AFTER_MS ? nowMs - healedAtMs : null
}

/** Returns a metric for the time from the last heal to the next served request. It has no value during a fault. */
export const recoveryTime = <S extends MissionTypes>(
  percentileBounds: NonNullable<Metric['percentileBounds']>,
  isServed: (reply: S['reply']) => boolean = () => true,
): MetricDefinition =>
  defineMetric<RecoveryState, S>({
    unit: 'ms',
    init: () => ({ activeFaults: [], healedAtMs: 0, recoveredAtMs: null }),
    fold(state, fact) {
      if (fact.kind === 'replied' && state.healedAtMs !== null && isServed(fact.reply))
        state.recoveredAtMs ??= fact.atMs
      trackFaults(state, fact)
    },
    value: recoveryMs,
    objective: { atMost: 60_000 },
    percentileBounds,
  })

interface WaitingState extends RecoveryState {
  pending: { client: number; node: NodeId }[]
  /** The time since the last heal during which some request was pending, counted up to `countedToMs`. */
  waitedMs: number
  countedToMs: SimMs
}

/**
 * Changes a `recoveryTime` metric to count only the time during which a request is pending. This suits missions with
 * few clients and long think times. With `dropOnCrash`, a request also stops counting when its node crashes.
 */
export function whileRequestsPending(recovery: MetricDefinition, { dropOnCrash = false } = {}): MetricDefinition {
  const waitedAt = ({ pending, waitedMs, countedToMs, recoveredAtMs }: WaitingState, nowMs: SimMs): number =>
    waitedMs + (pending.length > 0 && recoveredAtMs === null ? nowMs - countedToMs : 0)
  return {
    ...recovery,
    init: cluster => ({ ...recovery.init(cluster), pending: [], waitedMs: 0, countedToMs: 0 }),
    fold(state: WaitingState, fact) {
      state.waitedMs = fact.kind === 'fault-ended' ? 0 : waitedAt(state, fact.atMs)
      state.countedToMs = fact.atMs
      if (
        fact.kind === 'requested' ||
        fact.kind === 'replied' ||
        fact.kind === 'expired' ||
        fact.kind === 'unreachable'
      ) {
        state.pending = state.pending.filter(({ client }) => client !== fact.client)
        if (fact.kind === 'requested') state.pending.push({ client: fact.client, node: fact.node })
      }
      if (dropOnCrash && fact.kind === 'crashed') state.pending = state.pending.filter(({ node }) => node !== fact.node)
      recovery.fold(state, fact)
    },
    value: (state: WaitingState, nowMs) => (recovery.value(state, nowMs) === null ? null : waitedAt(state, nowMs)),
  }
}
