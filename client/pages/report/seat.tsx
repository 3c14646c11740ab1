import { seatMetricRows, formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { VisibleSeat } from '#shared/review/report/names.ts'
import { texts as reportText } from '#text/report-metrics'
import { texts as resultText } from '#text/results'
import { NodeGlyph, ColumnHeadings, LinkButton } from '../../components/index.ts'
import { texts } from '#text/report'
import { DecisionReview } from './decisions.tsx'
import { IncidentItem, ClusterStars, RecordingWarnings } from './cluster.tsx'
import { MetricList } from './metrics.tsx'
import type { LoadedReport } from './load-report.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { formatMoves } from '#shared/describe/results.ts'
import type { Report } from '#shared/review/report/report.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { reportOrigin } from './load-report.ts'

/** The report for one seat, to hand to its student. */
export function SeatReportView({ loaded, own: { seat, name } }: { loaded: LoadedReport; own: VisibleSeat }) {
  const { report, mission, selfAt } = loaded
  const { node, quality, spans, incident } = seat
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
      <ClusterStars result={report.result} />
      <div class="report-columns">
        <div>
          {quality === null ? (
            <section class="decisions">
              <h2>{resultText.movesLabel}</h2>
              <p>
                {texts.noQuality} {seat.playedBy === 'bot' ? texts.nobody : texts.cannot}
              </p>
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

const columns = texts.seatColumns

/** A table of seats, with names if the reader may see them. */
export function SeatTable({
  rows,
  showsCluster = false,
  onSeat,
}: {
  rows: readonly (VisibleSeat & { report: Report })[]
  showsCluster?: boolean
  onSeat?: (node: NodeId) => void
}) {
  const hasNames = rows.some(({ name }) => name !== null)
  const hasClients = rows.some(({ report }) => report.metrics.clients !== null)
  const headings = [
    ...(showsCluster ? [texts.wholeClass.cluster] : []),
    columns.node,
    ...(hasNames ? [columns.name] : []),
    columns.by,
    columns.decided,
    resultText.movesLabel,
    columns.messages,
    ...(hasClients ? [rows[0]?.report.labels?.['answered'] ?? columns.requests] : []),
    columns.up,
    columns.violations,
  ]
  return (
    <>
      <table class="report-table report-seats">
        <thead>
          <tr>
            <ColumnHeadings titles={headings} />
            {onSeat !== undefined && (
              <th class="no-print">
                <span class="sr-only">{texts.title}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ seat, name, isOwn, report }) => (
            <tr key={`${report.cluster} ${seat.node}`} class={isOwn ? 'is-own' : ''}>
              {showsCluster && <td>{report.cluster}</td>}
              <th scope="row">
                <span class="report-node">
                  <NodeGlyph glyph={seat.node} state="ok" sizePx={30} isOwn={isOwn} />
                  {isOwn && <small>{texts.own}</small>}
                </span>
              </th>
              {hasNames && <td class="report-name">{name ?? ''}</td>}
              <td>{reportText.playedBy[seat.playedBy]}</td>
              <td>{seat.manualActions}</td>
              <td>
                {seat.quality === null ? <span class="quiet">{texts.nothing}</span> : formatMoves(seat.quality.moves)}
              </td>
              <td>{texts.of({ part: seat.messages.handled, all: seat.messages.received })}</td>
              {hasClients && <td>{texts.of({ part: seat.requests.answered, all: seat.requests.received })}</td>}
              <td>{formatMetricValue({ value: seat.upShare * 100, unit: 'percent' })}</td>
              <td>{seat.causedViolations ?? '–'}</td>
              {onSeat !== undefined && (
                <td class="no-print">
                  <LinkButton onClick={() => onSeat(seat.node)}>
                    {isOwn ? texts.mine : texts.reportOf({ node: seat.node })}
                  </LinkButton>
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {!hasNames && <p class="quiet no-print">{texts.noSeats}</p>}
    </>
  )
}
