import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { texts } from '#text/common'
import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import { formatDuration } from '#shared/i18n/format.ts'

/** Formats a metric, e.g. `12 s`, `3` or `40%`. Returns `fallback` if it has no value. */
export function formatMetric(
  { unit, value }: { unit: Metric['unit']; value: number | null },
  fallback: string,
): string {
  if (value === null) return fallback
  return unit === 'ms'
    ? texts.seconds.running({ ms: value })
    : unit === 'percent'
      ? `${Math.round(value)}%`
      : formattersFor(language).count(Math.round(value * 10) / 10)
}

/** Formats a metric's objective, e.g. `at most 24 s`. Returns null if it has none. */
export function formatObjective({ unit, objective }: Pick<Metric, 'unit' | 'objective'>): string | null {
  if (objective?.atMost !== undefined)
    return texts.atMost({ value: formatMetric({ unit, value: objective.atMost }, '') })
  return objective?.atLeast !== undefined
    ? texts.atLeast({ value: formatMetric({ unit, value: objective.atLeast }, '') })
    : null
}

/** Formats an offset with its sign, e.g. `+1.0 s`. A value that rounds to zero gets a plus. */
export function formatOffset(ms: number): string {
  const tenthsMs = Math.round(ms / 100) * 100
  return `${tenthsMs < 0 ? '−' : '+'}${texts.seconds.tenths({ ms: Math.abs(tenthsMs) })}`
}

/** Formats an invariant's status. A deadline is shown relative to `nowMs`. */
export function formatInvariantStatus(status: InvariantOutcome, nowMs: number): string {
  switch (status.state) {
    case 'kept':
      return texts.invariantStatus.kept({ times: status.times })
    case 'broken':
      return texts.invariantStatus.broken({ times: status.times })
    case 'due':
      return status.atMs === null
        ? texts.invariantStatus.due
        : texts.invariantStatus.dueIn({ time: formatDuration(status.atMs - nowMs) })
    case 'untried':
      return texts.invariantStatus.untried
  }
}
