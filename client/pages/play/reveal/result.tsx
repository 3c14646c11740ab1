import { formatMetric, objectiveText } from '../../../model/cluster/figure-words.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts } from '../../../texts/reveal.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import type { Par } from '#shared/report/par.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { meets } from '#shared/analysis/figures.ts'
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
  const say = texts.number
  const paid = mission.metrics[mission.pay.metric ?? '']
  const ownCost = moments
    .filter(one => one.kind !== 'breach' || mission.pay.payer?.(one.violation) === node)
    .reduce((sum, { cost }) => sum + cost, 0)
  const missed = Object.entries(mission.metrics).flatMap(([id, metric]) =>
    meets(metric, metrics?.[id] ?? null) === false
      ? [
          say.missedBy(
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
        <b>{par === null ? say.reckoning : say.par(par.total)}</b> {before !== undefined && <b>{say.before(before)}</b>}
      </p>
      <strong class={String(total).length > 3 ? 'is-long' : undefined}>{total}</strong>
      <p>
        {paid === undefined ? say.served(right) : say.metric(paid.title, right)}{' '}
        {wrong * wrongCosts > 0 && `${say.wrong(wrong, wrongCosts)} ${say.own(ownCost / wrongCosts)}`}{' '}
        {degraded > 0 && common.degraded(degraded)} {forfeited > 0 && say.forfeited(forfeited)} {say.parIs}{' '}
        {missed.length > 0 && <b>{say.missed(missed)}</b>}
      </p>
    </div>
  )
}
