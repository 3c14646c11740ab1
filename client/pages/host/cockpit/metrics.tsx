import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { Verdict } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { formatMetric, objectiveText } from '../../../model/cluster/figure-words.ts'
import { safetyText } from '../../../model/cluster/standing-words.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { Charts } from './charts/charts.tsx'
import { Script } from '../faults/timeline.tsx'
import { SessionStrip } from '../session/strip.tsx'
import { followFacts, followTime } from '../state/session.ts'
import type { InRound, Session } from '../state/session.ts'

const texts = all.metrics

/** Shows the selected cluster's metrics and charts, the steps of the session plan, and the fault timeline. */
export function Metrics({ session, lobby, cluster }: InRound & { cluster: ClusterSeen }) {
  // A short window has room for either the values or the charts.
  const [curves, setCurves] = useState(false)
  return (
    <div class={curves ? 'metrics is-curves' : 'metrics'}>
      <button type="button" class="metrics-turn" aria-pressed={curves} onClick={() => setCurves(!curves)}>
        {curves ? texts.numbers : texts.curves}
      </button>
      <Numbers session={session} cluster={cluster} />
      <Charts session={session} cluster={cluster} />
      <SessionStrip session={session} lobby={lobby} />
      <Script session={session} lobby={lobby} cluster={cluster} />
    </div>
  )
}

function Numbers({ session, cluster }: { session: Session; cluster: ClusterSeen }) {
  followTime(session)
  followFacts(session)
  const score = cluster.score()
  const rows: { label: string; value: string; note: string | null; verdict?: ComponentChildren }[] = [
    {
      label: texts.safety,
      value: safetyText(score.safety),
      note: score.violations === 0 ? null : texts.broken(score.violations),
    },
    ...(!cluster.hasClients
      ? []
      : [
          {
            label: texts.inTime,
            value: score.onTimePercent === null ? all.none : `${score.onTimePercent}%`,
            note: texts.of(score.served, score.served + score.missed),
          },
        ]),
    ...cluster.missionMetrics(cluster.clock.at(performance.now())).map(metric => ({
      label: metric.title,
      value: formatMetric(metric, all.none),
      note: objectiveText(metric),
      verdict: <Verdict objective={metric.objective} value={metric.value} missedOnly />,
    })),
  ]
  return (
    <dl class="figures">
      {rows.map(({ label, value, note, verdict }) => (
        <div key={label} title={note === null ? label : `${label}: ${note}`}>
          <dt>{label}</dt>
          <dd>
            <b class={value === all.none || value === safetyText(null) ? 'figure-none' : undefined}>{value}</b>{' '}
            {verdict}
          </dd>
        </div>
      ))}
    </dl>
  )
}
