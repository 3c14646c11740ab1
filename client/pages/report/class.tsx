import { aggregateMetrics } from '#shared/review/report/class-metrics.ts'
import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import { visibleSeats } from '#shared/review/report/names.ts'
import type { Report } from '#shared/review/report/report.ts'
import { formatVerdicts } from '#shared/describe/results.ts'
import { texts as resultText } from '#text/results'
import { texts as reportText } from '#text/report-metrics'
import { Notice, TableHead } from '../../components/index.ts'
import { texts as all } from '#text/report'
import { KeyMetrics, ReportHeading, SeatTable } from './cluster.tsx'
import { MetricCards, metricRowsByKey, LatencyStrip } from './metrics.tsx'
import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { LoadedReport } from './load-report.ts'
import { pathTo } from '../../navigation/paths.ts'
import { reportOrigin } from './load-report.ts'

const texts = all.wholeClass

/**
 * The reports of a class loaded so far. `progress` is a status text, or null when done. `failed` has the error texts.
 */
export interface ClassReports {
  loaded: readonly LoadedReport[]
  progress: string | null
  failed: readonly string[]
}

/** Short column headings. */
const COLUMN_LABELS: { readonly [key: string]: string } = {
  verdict: resultText.safetyLabel,
  availability: reportText.lines.availability,
  p50: 'p50',
  p95: 'p95',
  p99: 'p99',
  p999: 'p99.9',
  errors: texts.errors,
  leaderless: all.leaderless,
  queueMax: reportText.seats.queueMax,
  unsafe: reportText.lines.unsafe,
  wrongMoves: reportText.lines.wrongMoves,
}
const columns = Object.keys(COLUMN_LABELS)

/** Returns one row's formatted values in column order, with null for a missing one. */
function classRowValues(reports: readonly Report[]): (string | null)[] {
  const metricRows = metricRowsByKey(reports)
  const results = reports.flatMap(({ result }) => result ?? [])
  const sumOf = (keys: readonly string[]): string | null =>
    keys.every(key => metricRows.get(key)?.value === null)
      ? null
      : String(keys.reduce((sum, key) => sum + (metricRows.get(key)?.value ?? 0), 0))
  return columns.map(key => {
    if (key === 'verdict') return results.length < reports.length ? null : formatVerdicts(results)
    if (key === 'errors') return sumOf(ERROR_CAUSES)
    const metricRow = metricRows.get(key)
    return metricRow === undefined ? null : formatMetricValue(metricRow)
  })
}

/** The report for all clusters of a round. */
export function ClassReportView({ loaded, progress, failed }: ClassReports) {
  const reports = loaded.map(({ report }) => report)
  const [first] = loaded
  const clusterValues = reports.map(report => classRowValues([report]))
  const sums = classRowValues(reports)
  const isColumnVisible = columns.map((_, index) => clusterValues.some(values => values[index] !== null))
  const row = (values: readonly (string | null)[]) =>
    values.map(
      (value, index) => isColumnVisible[index] && <td key={columns[index]}>{value ?? <span class="quiet">–</span>}</td>,
    )
  const students = loaded.flatMap(item =>
    visibleSeats(item)
      .filter(({ seat }) => seat.playedBy !== 'bot')
      .map(seat => ({ ...seat, report: item.report })),
  )
  if (first === undefined) return null
  const clientMetrics = aggregateMetrics(reports).clients
  return (
    <>
      <ReportHeading title={reportOrigin(first)} heading={texts.heading({ round: first.report.round })}>
        {texts.facts({ clusters: loaded.length })}
      </ReportHeading>
      {progress !== null && <Notice>{progress}</Notice>}
      {failed.map(errorText => (
        <div class="report-warnings" role="alert" key={errorText}>
          <p>{errorText}</p>
        </div>
      ))}
      <KeyMetrics reports={reports} />
      {clientMetrics !== null && <LatencyStrip clients={clientMetrics} />}
      <section>
        <h2>{texts.byCluster}</h2>
        <table class="report-table report-class">
          <TableHead
            titles={[
              texts.cluster,
              ...columns.filter((_, index) => isColumnVisible[index]).map(key => COLUMN_LABELS[key]),
            ]}
          />
          <tbody>
            {loaded.map(({ report, id }, index) => (
              <tr key={id}>
                <th scope="row">
                  <a href={pathTo(`/report/${id}`)}>{report.cluster}</a>
                </th>
                {row(clusterValues[index] ?? [])}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{texts.all}</th>
              {row(sums)}
            </tr>
          </tfoot>
        </table>
        <p class="quiet">{texts.note}</p>
      </section>
      <section>
        <h2>{texts.students}</h2>
        {students.length === 0 ? <p class="quiet">{texts.noStudents}</p> : <SeatTable rows={students} showsCluster />}
      </section>
      <section>
        <h2>{all.metrics}</h2>
        <MetricCards reports={reports} />
      </section>
    </>
  )
}
