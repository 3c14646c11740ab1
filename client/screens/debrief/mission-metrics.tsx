import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as playTexts } from '#text/play'
import { texts } from '#text/student-debrief'
import { ObjectiveVerdict } from '../../components/verdict.tsx'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'

/** Lists the mission's metrics of a finished round, with their objectives. */
export function MissionMetrics({ mission, values }: { mission: Mission; values: Debrief['metrics'] }) {
  return (
    <section>
      <h3>{texts.metrics.wholeRound}</h3>
      <table class="mission-metrics" aria-label={playTexts.clusterMetrics}>
        <tbody>
          {Object.entries(mission.scoring.metrics).map(([id, metric]) => {
            const value = values[id] ?? null
            return (
              <tr key={id}>
                <th scope="row">{metric.title}</th>
                <td class={value === null ? undefined : 'metric-value'}>
                  {formatMetric({ unit: metric.unit, value }, playTexts.noneAtAll)}
                </td>
                <td class={meetsObjective(metric, value) === false ? 'is-missed' : undefined}>
                  {metric.objective !== null && (
                    <>
                      <ObjectiveVerdict objective={metric.objective} value={value} /> {formatObjective(metric)}
                    </>
                  )}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}
