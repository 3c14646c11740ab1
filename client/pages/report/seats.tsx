import { formatMoves } from '#shared/describe/results.ts'
import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { VisibleSeat } from '#shared/review/report/names.ts'
import type { Report } from '#shared/review/report/report.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as reportText } from '#text/report-metrics'
import { texts as resultText } from '#text/results'
import { ColumnHeadings, LinkButton, NodeGlyph } from '../../components/index.ts'
import { texts } from '#text/report'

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
