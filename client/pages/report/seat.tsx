import { seatMetricRows } from '#shared/review/report/metric-rows.ts'
import type { VisibleSeat } from '#shared/review/report/names.ts'
import { texts as reportText } from '#text/report-metrics'
import { texts as resultText } from '#text/results'
import { NodeGlyph } from '../../components/index.ts'
import { ScoreSummary } from '../../components/student-score.tsx'
import { texts } from '#text/report'
import { DecisionReview } from './decisions.tsx'
import { IncidentItem, RecordingWarnings } from './cluster.tsx'
import { MetricList } from './metrics.tsx'
import type { LoadedReport } from './load-report.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { reportOrigin } from './load-report.ts'

/** The report for one seat, to hand to its student. */
export function SeatReportView({ loaded, own: { seat, name } }: { loaded: LoadedReport; own: VisibleSeat }) {
  const { report, mission, selfAt } = loaded
  const { node, quality, score, spans, incident } = seat
  const playerLabel = (playedBy: 'student' | 'bot'): string => reportText.playedBy[playedBy]
  return (
    <article class="report-seat">
      <header class="report-head">
        <p>{reportOrigin(loaded)}</p>
        <h1>
          <NodeGlyph glyph={node} state="ok" sizePx={56} /> {name ?? texts.seatHead({ node, cluster: report.cluster })}
        </h1>
        <p class="quiet">
          {name !== null && `${node}, `}
          {texts.heading({ cluster: report.cluster, round: report.round })}. {texts.played}{' '}
          {spans.length === 1 && spans[0] !== undefined
            ? texts.whole({ who: playerLabel(spans[0].playedBy) })
            : spans
                .map(({ playedBy, fromMs, toMs }) =>
                  texts.from({
                    who: playerLabel(playedBy),
                    from: formatClock(fromMs, 'm:ss'),
                    to: formatClock(toMs, 'm:ss'),
                  }),
                )
                .join(', ')}
          .
        </p>
      </header>
      <RecordingWarnings report={report} />
      {score !== null && <ScoreSummary score={score} />}
      <div class="report-columns">
        <div>
          {quality === null ? (
            <section class="decisions">
              <h2>{resultText.movesLabel}</h2>
              <p>{seat.playedBy === 'bot' ? texts.nobody : texts.cannot}</p>
            </section>
          ) : (
            <DecisionReview
              quality={quality}
              mission={mission}
              level={report.level}
              selfAt={atMs => selfAt(node, atMs)}
            />
          )}
          {report.result !== null && (
            <section>
              <h2>{texts.part}</h2>
              {incident === null ? (
                <p class="quiet">{texts.noPart}</p>
              ) : (
                <IncidentItem loaded={loaded} incident={incident} />
              )}
            </section>
          )}
        </div>
        <section>
          <h2>{texts.nodeMetrics}</h2>
          <MetricList rows={seatMetricRows(seat, report)} />
        </section>
      </div>
    </article>
  )
}
