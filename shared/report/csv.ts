import { csvParts } from '../export/csv-dialect.ts'
import type { Cell, Dialect } from '../export/csv-dialect.ts'
import { typedText } from '../export/typed-text.ts'
import { clockText } from '../i18n/format.ts'
import { metricGroups, seatLines } from './lines.ts'
import type { Line } from './lines.ts'
import { isStudents, namedSeats } from './names.ts'
import type { Named } from './names.ts'
import type { MissionMetric } from './report.ts'
import type { ReportText } from './words.ts'

/**
 * Exports reports as CSV, one table per file, with a row for each cluster, node or violation. Values are plain numbers,
 * with their units in the headings. Text that a spreadsheet would run as a formula is escaped.
 */

type Row = readonly Cell[]

export const REPORT_TABLES = ['clusters', 'seats', 'breaches'] as const
export type ReportTable = (typeof REPORT_TABLES)[number]

/** Returns one table as CSV chunks. Needs at least one report, all of the same mission. `title` is the mission's. */
export function reportCsv(
  table: ReportTable,
  all: readonly Named[],
  title: string,
  t: ReportText,
  dialect: Dialect,
): Iterable<string> {
  const rows = {
    clusters: () => clusterRows(all, title, t),
    seats: () => seatRows(all, t),
    breaches: () => violationRows(all, t, dialect),
  }
  return csvParts(rows[table](), dialect)
}

/** Not translated. */
const UNITS = { ms: 'ms', percent: '%' } as const
const withUnit = (label: string, unit: Line['unit']): string => (unit === 'count' ? label : `${label} [${UNITS[unit]}]`)
/** Rounds to two decimals. */
const plain = (value: number | null): number | null => (value === null ? null : Math.round(value * 100) / 100)
const cells = (lines: readonly Line[]): (number | null)[] => lines.map(({ value }) => plain(value))
const missionHead = ({ title, unit }: MissionMetric, t: ReportText): string[] => [
  withUnit(title, unit),
  `${title}: ${t.head.met}/${t.head.missed}`,
]
const metWord = ({ met }: MissionMetric, { head }: ReportText): string | null =>
  met === null ? null : met ? head.met : head.missed

function clusterRows(all: readonly Named[], title: string, t: ReportText): Row[] {
  const { head } = t
  const reports = all.map(({ report }) => report)
  const first = reports[0]
  if (first === undefined) return []
  const metricLines = (of: readonly Named['report'][]): Line[] => metricGroups(of, t).flatMap(group => group.lines)
  return [
    [
      head.cluster,
      head.mission,
      head.round,
      head.seed,
      t.seats.level,
      withUnit(head.length, 'ms'),
      ...metricLines([first]).map(({ label, unit }) => withUnit(label, unit)),
      ...first.missionMetrics.flatMap(one => missionHead(one, t)),
    ],
    ...reports.map(report => [
      report.cluster,
      title,
      report.round,
      report.seed,
      report.level,
      report.endMs,
      ...cells(metricLines([report])),
      ...report.missionMetrics.flatMap(one => [plain(one.value), metWord(one, t)]),
    ]),
    ...(reports.length > 1
      ? [[t.wholeClass, title, first.round, null, first.level, null, ...cells(metricLines(reports))]]
      : []),
  ]
}

function seatRows(all: readonly Named[], t: ReportText): Row[] {
  const rows = all.flatMap(named => namedSeats(named).map(one => ({ report: named.report, ...one })))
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
      ...seatLines(first.seat, first.report, t).map(({ label, unit }) => withUnit(label, unit)),
    ],
    ...rows.map(({ report, seat, name }) => [
      report.cluster,
      seat.node,
      ...(hasNames ? [name === null ? null : typedText(name)] : []),
      t.playedBy[seat.playedBy],
      seat.level,
      seat.belief,
      ...cells(seatLines(seat, report, t)),
    ]),
  ]
}

function violationRows(all: readonly Named[], t: ReportText, { point }: Dialect): Row[] {
  const { head } = t
  const hasParts = !all.some(isStudents)
  return [
    [
      head.cluster,
      head.time,
      withUnit(head.time, 'ms'),
      head.invariant,
      head.severity,
      head.what,
      head.prevention,
      ...(hasParts ? [head.part] : []),
    ],
    ...all.flatMap(({ report }) =>
      report.violations.map(violation => [
        report.cluster,
        clockText(violation.atMs).replace('.', point),
        violation.atMs,
        violation.invariant,
        t.severities[violation.severity],
        violation.sentence,
        violation.prevention,
        ...(hasParts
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
