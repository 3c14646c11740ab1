import type { Figure } from '#shared/sim/model/figure.ts'
import { texts } from '../../texts/common.ts'
import { secondsText } from '#shared/i18n/format.ts'
import type { EarnedSum } from '#shared/analysis/public-figures.ts'

/** A figure in words: `12 s`, `3`, `40%`; `none` stands for nothing to say. */
export function figureText({ unit, value }: { unit: Figure['unit']; value: number | null }, none: string): string {
  if (value === null) return none
  return unit === 'ms'
    ? secondsText(value, 'running')
    : unit === 'percent'
      ? `${Math.round(value)}%`
      : String(Math.round(value * 10) / 10)
}

/** What a figure should be, e.g. `at most 24 s`; null where nothing is asked of it. */
export function objectiveText({ unit, objective }: Pick<Figure, 'unit' | 'objective'>): string | null {
  if (objective?.atMost !== undefined) return texts.atMost(figureText({ unit, value: objective.atMost }, ''))
  return objective?.atLeast !== undefined ? texts.atLeast(figureText({ unit, value: objective.atLeast }, '')) : null
}

/** An offset for a label: `+1.0 s`, with a true minus. What rounds to nothing is not less than nothing. */
export function offsetText(ms: number): string {
  const tenthsMs = Math.round(ms / 100) * 100
  return `${tenthsMs < 0 ? '−' : '+'}${secondsText(Math.abs(tenthsMs), 'tenths')}`
}

/** A result as its sum: `11 right − 20 for a mistake − 3 by bots`. */
export const sumText = ({ right, wrong, wrongCosts, degraded = 0, forfeited }: EarnedSum): string =>
  [
    texts.sum.right(right),
    ...(wrong === 0 ? [] : [texts.sum.wrong(wrong * wrongCosts, wrong)]),
    ...(degraded === 0 ? [] : [texts.sum.degraded(degraded)]),
    ...(forfeited === 0 ? [] : [texts.sum.idle(forfeited)]),
  ].join(' − ')
