import { aggregateMetrics } from '#shared/report/class.ts'
import { metricGroups, formatMetricValue } from '#shared/report/lines.ts'
import { visibleSeats } from '#shared/report/names.ts'
import type { Report } from '#shared/report/report.ts'
import { Notice } from '../../components/index.ts'
import { reportText } from '../../localized/report-words.ts'
import { texts as all } from '../../texts/report.ts'
import { Glance, Heading } from './cluster.tsx'
import { MetricCards } from './figures.tsx'
import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { Loaded } from './load-report.ts'
import { SeatTable } from './seats.tsx'
import { LatencyStrip } from './strip.tsx'
import { pathTo } from '../../link/page/paths.ts'

const texts = all.wholeClass
const columns = [
  'inTime',
  'p50',
  'p95',
  'p99',
  'p999',
  'errors',
  'leaderless',
  'queueMost',
  'quality',
  'breaches',
] as const
/** Short column headings. */
const short: { readonly [key: string]: string } = {
  inTime: all.inTime,
  p50: 'p50',
  p95: 'p95',
  p99: 'p99',
  p999: 'p99.9',
  errors: texts.errors,
  leaderless: all.leaderless,
  queueMost: reportText.seats.queueMost,
  quality: all.quality,
  breaches: all.broke,
}

/** Returns one row's formatted values in column order, with null for a missing one. */
function rowOf(reports: readonly Report[]): (string | null)[] {
  const lines = new Map(
    metricGroups(reports, reportText).flatMap(group => group.lines.map(line => [line.key, line] as const)),
  )
  const together = (keys: readonly string[]): string | null =>
    keys.every(key => lines.get(key)?.value === null)
      ? null
      : String(keys.reduce((sum, key) => sum + (lines.get(key)?.value ?? 0), 0))
  return columns.map(key => {
    if (key === 'errors') return together(ERROR_CAUSES)
    if (key === 'breaches') return together(['severe', 'liveness', 'minor'])
    const line = lines.get(key)
    return line === undefined ? null : formatMetricValue(line)
  })
}

/** The report for all clusters of a round. */
export function ClassView({
  loaded,
  progress,
  failed,
}: {
  loaded: readonly Loaded[]
  progress: string | null
  failed: readonly string[]
}) {
  const reports = loaded.map(({ report }) => report)
  const [first] = loaded
  const sums = rowOf(reports)
  const isColumnVisible = columns.map((_, at) => sums[at] !== null)
  const row = (values: readonly (string | null)[]) =>
    values.map(
      (value, at) =>
        isColumnVisible[at] && <td key={columns[at]}>{value ?? <span class="quiet">{all.nothing}</span>}</td>,
    )
  const students = loaded.flatMap(one =>
    visibleSeats(one)
      .filter(({ seat }) => seat.playedBy !== 'bot')
      .map(seat => ({ ...seat, report: one.report })),
  )
  if (first === undefined) return null
  const together = aggregateMetrics(reports).clients
  return (
    <>
      <Heading
        title={first.mission.title}
        head={texts.heading(first.report.round)}
        facts={texts.facts(loaded.length)}
      />
      {progress !== null && <Notice>{progress}</Notice>}
      {failed.map(errorText => (
        <div class="report-warnings" role="alert" key={errorText}>
          <p>{errorText}</p>
        </div>
      ))}
      <Glance reports={reports} />
      {together !== null && <LatencyStrip clients={together} />}
      <section>
        <h2>{texts.byCluster}</h2>
        <table class="report-table report-class">
          <thead>
            <tr>
              <th scope="col">{texts.cluster}</th>
              {columns.map(
                (key, at) =>
                  isColumnVisible[at] && (
                    <th scope="col" key={key}>
                      {short[key]}
                    </th>
                  ),
              )}
            </tr>
          </thead>
          <tbody>
            {loaded.map(({ report, id }) => (
              <tr key={id}>
                <th scope="row">
                  <a href={pathTo(`/report/${id}`)}>{report.cluster}</a>
                </th>
                {row(rowOf([report]))}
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
        {students.length === 0 ? <p class="quiet">{texts.noStudents}</p> : <SeatTable rows={students} clusters />}
      </section>
      <section>
        <h2>{all.metrics}</h2>
        <MetricCards reports={reports} />
      </section>
    </>
  )
}
