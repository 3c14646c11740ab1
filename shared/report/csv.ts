import { csvParts } from '../export/csv-dialect.ts'
import type { Cell, Dialect } from '../export/csv-dialect.ts'
import { typedText } from '../export/typed-text.ts'
import { clockText } from '../i18n/format.ts'
import { metricGroups, seatLines } from './lines.ts'
import type { Line } from './lines.ts'
import { isStudents, namedSeats } from './names.ts'
import type { Named } from './names.ts'
import type { MissionMetric } from './report.ts'
import type { ReportWords } from './words.ts'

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
  words: ReportWords,
  dialect: Dialect,
): Iterable<string> {
  const rows = {
    clusters: () => clusterRows(all, title, words),
    seats: () => seatRows(all, words),
    breaches: () => violationRows(all, words, dialect),
  }
  return csvParts(rows[table](), dialect)
}

/** Not translated. */
const UNITS = { ms: 'ms', percent: '%' } as const
const withUnit = (label: string, unit: Line['unit']): string => (unit === 'count' ? label : `${label} [${UNITS[unit]}]`)
/** Rounds to two decimals. */
const plain = (value: number | null): number | null => (value === null ? null : Math.round(value * 100) / 100)
const cells = (lines: readonly Line[]): (number | null)[] => lines.map(({ value }) => plain(value))
const missionHead = ({ title, unit }: MissionMetric, words: ReportWords): string[] => [
  withUnit(title, unit),
  `${title}: ${words.head.met}/${words.head.missed}`,
]
const metWord = ({ met }: MissionMetric, { head }: ReportWords): string | null =>
  met === null ? null : met ? head.met : head.missed

function clusterRows(all: readonly Named[], title: string, words: ReportWords): Row[] {
  const { head } = words
  const reports = all.map(({ report }) => report)
  const first = reports[0]
  if (first === undefined) return []
  const metricLines = (of: readonly Named['report'][]): Line[] => metricGroups(of, words).flatMap(group => group.lines)
  return [
    [
      head.cluster,
      head.mission,
      head.round,
      head.seed,
      words.seats.level,
      withUnit(head.length, 'ms'),
      ...metricLines([first]).map(({ label, unit }) => withUnit(label, unit)),
      ...first.missionMetrics.flatMap(one => missionHead(one, words)),
    ],
    ...reports.map(report => [
      report.cluster,
      title,
      report.round,
      report.seed,
      report.level,
      report.endMs,
      ...cells(metricLines([report])),
      ...report.missionMetrics.flatMap(one => [plain(one.value), metWord(one, words)]),
    ]),
    ...(reports.length > 1
      ? [[words.wholeClass, title, first.round, null, first.level, null, ...cells(metricLines(reports))]]
      : []),
  ]
}

function seatRows(all: readonly Named[], words: ReportWords): Row[] {
  const rows = all.flatMap(named => namedSeats(named).map(one => ({ report: named.report, ...one })))
  const hasNames = rows.some(({ name }) => name !== null)
  const { head, seats } = words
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
      ...seatLines(first.seat, first.report, words).map(({ label, unit }) => withUnit(label, unit)),
    ],
    ...rows.map(({ report, seat, name }) => [
      report.cluster,
      seat.node,
      ...(hasNames ? [name === null ? null : typedText(name)] : []),
      words.playedBy[seat.playedBy],
      seat.level,
      seat.belief,
      ...cells(seatLines(seat, report, words)),
    ]),
  ]
}

function violationRows(all: readonly Named[], words: ReportWords, { point }: Dialect): Row[] {
  const { head } = words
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
        words.severities[violation.severity],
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
