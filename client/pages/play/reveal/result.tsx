import { formatMetric, objectiveText } from '../../../model/cluster/figure-words.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts } from '../../../texts/reveal.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import type { Par } from '#shared/report/par.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { meetsObjective } from '#shared/analysis/figures.ts'
import type { Debrief } from '#shared/reveal/reveal.ts'

/**
 * Shows the score beside par, its breakdown and the previous attempt's score. `metrics` is null if the mission's
 * metrics are unavailable.
 */
export function Result({
  mission,
  debrief: {
    node,
    moments,
    earned: { total, right, wrong, wrongCosts, degraded = 0, forfeited },
  },
  par,
  before,
  metrics,
}: {
  mission: Mission
  debrief: Debrief
  par: Par | null
  before: number | undefined
  metrics: MetricsUpdate['values'] | null
}) {
  const t = texts.number
  const paid = mission.metrics[mission.pay.metric ?? '']
  const ownCost = moments
    .filter(one => one.kind !== 'breach' || mission.pay.payer?.(one.violation) === node)
    .reduce((sum, { cost }) => sum + cost, 0)
  const missed = Object.entries(mission.metrics).flatMap(([id, metric]) =>
    meetsObjective(metric, metrics?.[id] ?? null) === false
      ? [
          t.missedBy(
            metric.title,
            formatMetric({ unit: metric.unit, value: metrics?.[id] ?? null }, ''),
            objectiveText(metric) ?? '',
          ),
        ]
      : [],
  )
  return (
    <div class="result">
      <p class="result-par" aria-live="polite">
        <b>{par === null ? t.reckoning : t.par(par.total)}</b> {before !== undefined && <b>{t.before(before)}</b>}
      </p>
      <strong class={String(total).length > 3 ? 'is-long' : undefined}>{total}</strong>
      <p>
        {paid === undefined ? t.served(right) : t.metric(paid.title, right)}{' '}
        {wrong * wrongCosts > 0 && `${t.wrong(wrong, wrongCosts)} ${t.own(ownCost / wrongCosts)}`}{' '}
        {degraded > 0 && common.degraded(degraded)} {forfeited > 0 && t.forfeited(forfeited)} {t.parIs}{' '}
        {missed.length > 0 && <b>{t.missed(missed)}</b>}
      </p>
    </div>
  )
}
