import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts } from '../../../texts/debrief.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import type { Par } from '#shared/report/par.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Debrief } from '#shared/debrief/debrief.ts'

/**
 * Shows the score beside par, its breakdown and the previous attempt's score. `metrics` is null if the mission's
 * metrics are unavailable.
 */
export function ScoreSummary({
  mission,
  debrief: {
    node,
    moments,
    earned: { total, right, wrong, wrongCosts, degraded = 0, forfeited },
  },
  par,
  previousScore,
  metrics,
}: {
  mission: Mission
  debrief: Debrief
  par: Par | null
  previousScore: number | undefined
  metrics: MetricsUpdate['values'] | null
}) {
  const t = texts.number
  const scoredMetric = mission.scoring.metrics[mission.scoring.pay.metric ?? '']
  const ownCost = moments
    .filter(moment => moment.kind !== 'violation' || mission.scoring.pay.payer?.(moment.violation) === node)
    .reduce((sum, { cost }) => sum + cost, 0)
  const missedObjectives = Object.entries(mission.scoring.metrics).flatMap(([id, metric]) =>
    meetsObjective(metric, metrics?.[id] ?? null) === false
      ? [
          t.missedBy(
            metric.title,
            formatMetric({ unit: metric.unit, value: metrics?.[id] ?? null }, ''),
            formatObjective(metric) ?? '',
          ),
        ]
      : [],
  )
  return (
    <div class="result">
      <p class="result-par" aria-live="polite">
        <b>{par === null ? t.computing : t.par(par.total)}</b>{' '}
        {previousScore !== undefined && <b>{t.before(previousScore)}</b>}
      </p>
      <strong class={String(total).length > 3 ? 'is-long' : undefined}>{total}</strong>
      <p>
        {scoredMetric === undefined ? t.served(right) : t.metric(scoredMetric.title, right)}{' '}
        {wrong * wrongCosts > 0 && `${t.wrong(wrong, wrongCosts)} ${t.own(ownCost / wrongCosts)}`}{' '}
        {degraded > 0 && common.degraded(degraded)} {forfeited > 0 && t.forfeited(forfeited)} {t.parIs}{' '}
        {missedObjectives.length > 0 && <b>{t.missed(missedObjectives)}</b>}
      </p>
    </div>
  )
}
