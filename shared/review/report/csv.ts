// Exports reports as CSV, one table per file, with a row for each cluster, node or violation. Values are plain numbers,
// with their units in the headings. Text that a spreadsheet would run as a formula is escaped.

import { texts as t } from '#text/report-metrics'
import { texts as resultText } from '#text/results'
import { shortfallKeyOf } from '../../describe/results.ts'
import { csvChunks } from '../../export/csv-dialect.ts'
import type { CsvCell, CsvDialect } from '../../export/csv-dialect.ts'
import { escapeSpreadsheetText } from '../../export/spreadsheet-text.ts'
import { formatClock } from '../../i18n/format.ts'
import { metricGroups, seatMetricRows } from './metric-rows.ts'
import type { MetricRow } from './metric-rows.ts'
import { isStudentViewer, visibleSeats } from './names.ts'
import type { ReportWithViewerInfo } from './names.ts'
import type { MissionMetric, Report, ReportedViolation } from './report.ts'

type Row = readonly CsvCell[]

export const REPORT_TABLES = ['clusters', 'seats', 'violations'] as const
export type ReportTable = (typeof REPORT_TABLES)[number]

/** Returns one table as CSV chunks. Needs at least one report, all of the same mission. `title` is the mission's. */
export function reportCsv(
  table: ReportTable,
  namedReports: readonly ReportWithViewerInfo[],
  title: string,
  dialect: CsvDialect,
): Iterable<string> {
  const rows = {
    clusters: () => clusterRows(namedReports, title),
    seats: () => seatRows(namedReports),
    violations: () => violationRows(namedReports, dialect),
  }
  return csvChunks(rows[table](), dialect)
}

/** Not translated. */
const UNITS = { ms: 'ms', percent: '%' } as const
const withUnit = (label: string, unit: MetricRow['unit']): string =>
  unit === 'count' ? label : `${label} [${UNITS[unit]}]`
/** Rounds to two decimals. */
const roundValue = (value: number | null): number | null => (value === null ? null : Math.round(value * 100) / 100)
const cells = (lines: readonly MetricRow[]): (number | null)[] => lines.map(({ value }) => roundValue(value))
const missionHeadings = ({ title, unit }: MissionMetric): string[] => [
  withUnit(title, unit),
  `${title}: ${t.head.met}/${t.head.missed}`,
]
const objectiveLabel = ({ met }: MissionMetric): string | null =>
  met === null ? null : met ? t.head.met : t.head.missed

function clusterRows(namedReports: readonly ReportWithViewerInfo[], title: string): Row[] {
  const { head } = t
  const reports = namedReports.map(({ report }) => report)
  const first = reports[0]
  if (first === undefined) return []
  const metricLines = (subset: readonly ReportWithViewerInfo['report'][]): MetricRow[] =>
    metricGroups(subset).flatMap(group => group.lines)
  return [
    [
      head.cluster,
      head.mission,
      head.round,
      head.seed,
      t.seats.level,
      withUnit(head.length, 'ms'),
      head.shortfall,
      ...metricLines([first]).map(({ label, unit }) => withUnit(label, unit)),
      ...first.missionMetrics.flatMap(item => missionHeadings(item)),
    ],
    ...reports.map(report => [
      report.cluster,
      title,
      report.round,
      report.seed,
      report.level,
      report.endMs,
      report.result === null ? t.noResult : resultText.shortfall[shortfallKeyOf(report.result)],
      ...cells(metricLines([report])),
      ...report.missionMetrics.flatMap(item => [roundValue(item.value), objectiveLabel(item)]),
    ]),
    ...(reports.length > 1
      ? [[t.wholeClass, title, first.round, null, first.level, null, null, ...cells(metricLines(reports))]]
      : []),
  ]
}

function seatRows(namedReports: readonly ReportWithViewerInfo[]): Row[] {
  const rows = namedReports.flatMap(named => visibleSeats(named).map(item => ({ report: named.report, ...item })))
  const hasNames = rows.some(({ name }) => name !== null)
  const { head, seats } = t
  const first = rows[0]
  if (first === undefined) return []
  return [
    [
      head.cluster,
      seats.node,
      ...(hasNames ? [seats.name] : []),
      seats.playedBy,
      seats.level,
      seats.believed,
      ...seatMetricRows(first.seat, first.report).map(({ label, unit }) => withUnit(label, unit)),
    ],
    ...rows.map(({ report, seat, name }) => [
      report.cluster,
      seat.node,
      ...(hasNames ? [name === null ? null : escapeSpreadsheetText(name)] : []),
      t.playedBy[seat.playedBy],
      seat.level,
      seat.misconception,
      ...cells(seatMetricRows(seat, report)),
    ]),
  ]
}

/** Returns the number of a violation's cause, from 1, and the decision and the fault of its chain. */
function causeCells({ causes }: Report, { fact }: ReportedViolation): CsvCell[] {
  const index = causes.findIndex(({ violations }) => violations.includes(fact))
  const [decision, fault] = causes[index]?.chain ?? []
  return decision === undefined || fault === undefined
    ? [null, null, null]
    : [index + 1, decision.sentence, fault.sentence]
}

function violationRows(namedReports: readonly ReportWithViewerInfo[], { decimalMark }: CsvDialect): Row[] {
  const { head } = t
  const listsInvolvedNodes = !namedReports.some(isStudentViewer)
  return [
    [
      head.cluster,
      head.time,
      withUnit(head.time, 'ms'),
      head.invariant,
      head.severity,
      head.what,
      head.prevention,
      head.cause,
      ...resultText.chainSteps.slice(0, 2),
      ...(listsInvolvedNodes ? [head.part] : []),
    ],
    ...namedReports.flatMap(({ report }) =>
      report.violations.map(violation => [
        report.cluster,
        formatClock(violation.atMs).replace('.', decimalMark),
        violation.atMs,
        violation.invariant,
        t.severities[violation.severity],
        violation.sentence,
        violation.prevention,
        ...causeCells(report, violation),
        ...(listsInvolvedNodes
          ? [
              report.seats
                .filter(({ violations }) => violations.some(({ fact }) => fact === violation.fact))
                .map(({ node }) => node)
                .join(' '),
            ]
          : []),
      ]),
    ),
  ]
}
