import { missionOf, parseRecording, replay } from '#shared/recording/replay.ts'
import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import { REPORT_TABLES, reportCsv } from '#shared/report/csv.ts'
import { buildReport } from '#shared/report/index.ts'
import { metricGroups, seatMetricRows, formatMetricValue } from '#shared/report/lines.ts'
import type { MetricRow } from '#shared/report/lines.ts'
import { reportJson } from '#shared/report/names.ts'
import type { MissionMetric, Report } from '#shared/report/report.ts'
import { reportText as words } from '#shared/report/words.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { fromWhereTheUserIs, readText, writeParts } from '../files.ts'
import { notesOf, objectiveText } from '../judged.ts'
import { count, formatMetric, indented, table } from '../print.ts'
import { localeOf, oneOf, parse, UsageError } from '../usage.ts'
import { formatClock } from '#shared/i18n/format.ts'

const forms = ['text', 'json', 'csv'] as const

const reportHelp = `netsplit report FILE [--format text|json|csv] [--output FILE] [--table NAME] [--locale TAG]

Runs a recording again and reports on the round and on each node: what customers got and how soon, errors by cause, queues, replication
lag, missed heartbeats, clocks, time without a leader, the mission's figures, breaches, and how good the decisions were that students took.
No student's name is in it: a recording holds none.

  FILE            a recording, as \`sim --out\` or the replay page saves it
  --format        text: tables for people (the default)
                  json: one object, exact; durations in ms, shares from 0 to 1
                  csv: one table for a spreadsheet. Text that a spreadsheet would carry out begins with an apostrophe.
  --table NAME    which one (csv): seats, a row for each node (the default); clusters, one row of figures; breaches
  --output FILE   where to write; without it, to stdout. --out is the same.
  --locale TAG    of the spreadsheet: en has commas, es semicolons and decimal commas; without it, this machine's (csv)

Percentiles are by nearest rank over all answers of the round. What waits at a node is letters that nobody has handled and requests.
A live leader is a node that takes itself for the leader and is neither crashed nor paused; whether it held a lease is the mission's own figure.
A damaged recording: what precedes the damage is reported, and the damage is named.
Exit status: 0 written, 1 written as far as it can be trusted: the recording is damaged or a digest differs,
2 bad arguments or no recording.`

/** Runs `report` and returns the output for stdout, the notes for stderr and the exit status. */
export function runReport(
  args: readonly string[],
): ({ lines: string[] } | { parts: Iterable<string> }) & { notes?: string[]; status: 0 | 1 } {
  const { values, positionals } = parse(
    args,
    {
      format: { type: 'string' },
      output: { type: 'string' },
      table: { type: 'string' },
      locale: { type: 'string' },
      out: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
    1,
  )
  if (values.help === true) return { lines: [reportHelp], status: 0 }
  const [file] = positionals
  const to = values.output ?? values.out
  if (file === undefined) throw new UsageError('Which recording? netsplit report FILE')
  if (values.output !== undefined && values.out !== undefined)
    throw new UsageError('--output and --out are the same: give one.')
  const form = oneOf('format', values.format ?? 'text', forms)
  const which = oneOf('table', values.table ?? 'seats', REPORT_TABLES)
  if (values.table !== undefined && form !== 'csv') throw new UsageError('--table goes with --format csv.')
  if (to !== undefined && fromWhereTheUserIs(to) === fromWhereTheUserIs(file))
    throw new UsageError('--output names the recording itself, which would be lost.')
  const locale = localeOf(values.locale)
  const read = parseRecording(readText(file))
  if (!read.ok) throw new UsageError(`${file}: ${read.error}`)
  const done = replay(read.recording, read.damage)
  const mission = missionOf(read.recording.header)
  const report = buildReport(done, mission)
  const status = report.isVerified ? 0 : 1
  const notes = notesOf(done)
  const named = { report, recordingInfo: null }
  const parts =
    form === 'csv'
      ? reportCsv(which, [named], mission.title, words, csvDialectFor(locale))
      : form === 'json'
        ? [`${reportJson(named)}\n`]
        : textLines(report, mission).map(line => `${line}\n`)
  if (to !== undefined) {
    writeParts(to, parts)
    return {
      lines: [
        `Report on ${count(report.nodes.length, 'node')} and ${count(report.violations.length, 'breach', 'breaches')}, as ${form}, to ${to}`,
      ],
      notes,
      status,
    }
  }
  return form === 'text' ? { lines: textLines(report, mission), notes, status } : { parts, notes, status }
}

const shown = (line: MetricRow): string => formatMetricValue(line) ?? `- (${line.missingReason ?? ''})`
const metricRow = (one: MissionMetric): string[] => [
  one.title,
  formatMetric(one.value, one.unit),
  one.met === null ? '' : one.met ? words.head.met : words.head.missed.toUpperCase(),
  one.objective === null ? '' : `(${objectiveText(one)})`,
]

/** Formats a report as text tables. */
function textLines(report: Report, mission: Mission): string[] {
  const [first] = report.seats
  const columns = first === undefined ? [] : seatMetricRows(first, report, words)
  const seats = report.seats.map(seat => seatMetricRows(seat, report, words))
  return [
    `${mission.title} (${mission.id}), cluster ${report.cluster}, round ${report.round}: ${count(report.nodes.length, 'node')}, seed ${report.seed}, level ${report.level}, ${formatClock(report.endMs)}`,
    ...(report.closed ? [] : ['The round was not brought to its end.']),
    ...metricGroups([report], words).flatMap(({ title, lines }) => [
      '',
      title,
      ...indented(table(lines.map(line => [line.label, shown(line)]))),
    ]),
    '',
    "The mission's own figures",
    ...indented(table(report.missionMetrics.map(metricRow))),
    // One column for each node, because one for each metric would be too wide for a terminal.
    '',
    words.tables.seats,
    ...indented(
      table([
        [words.seats.node, ...report.seats.map(({ node }) => node)],
        [words.seats.playedBy, ...report.seats.map(({ playedBy }) => words.playedBy[playedBy])],
        [words.seats.believed, ...report.seats.map(({ misconception: belief }) => belief ?? '-')],
        ...columns.map(({ label }, at) => [
          label,
          ...seats.map(lines => formatMetricValue(lines[at] ?? { value: null, unit: 'count' }) ?? '-'),
        ]),
      ]),
    ),
    '',
    report.violations.length === 0 ? 'No claim broke.' : `${count(report.violations.length, 'breach', 'breaches')}:`,
    ...report.violations.flatMap(violation => [
      `${formatClock(violation.atMs)}  ${violation.invariant} (${violation.severity})`,
      ...indented([violation.sentence, `Prevented by: ${violation.prevention}`]),
    ]),
  ]
}
