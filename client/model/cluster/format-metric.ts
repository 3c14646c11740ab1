import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { texts } from '#text/common'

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
