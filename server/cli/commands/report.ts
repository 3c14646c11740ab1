import { missionOf, parseRecording, replay } from '#shared/recording/replay.ts'
import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import { REPORT_TABLES, reportCsv } from '#shared/report/csv.ts'
import { buildReport } from '#shared/report/index.ts'
import { metricGroups, seatMetricRows, formatMetricValue } from '#shared/report/metric-rows.ts'
import type { MetricRow } from '#shared/report/metric-rows.ts'
import { reportJson } from '#shared/report/names.ts'
import type { MissionMetric, Report } from '#shared/report/report.ts'
import { reportText as t } from '#shared/report/text.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { resolveUserPath, readText, writeChunks } from '../files.ts'
import { formatCauses, formatObjective, formatResult, replayWarnings } from '../replay-output.ts'
import { formatCount, formatMetric, indented, formatTable } from '../print.ts'
import { parseLocale, parseChoice, parseOptions, UsageError } from '../usage.ts'
import { formatClock } from '#shared/i18n/format.ts'

const outputFormats = ['text', 'json', 'csv'] as const

const reportHelp = `netsplit report FILE [--format text|json|csv] [--output FILE] [--table NAME] [--locale TAG]

Runs a recording again and reports on the round and on each node: stars, the causes of violations, the students' moves, client
results and latency, errors, queues, replication lag, missed heartbeats, clocks, time without a leader, and the mission's metrics.
The report contains no student names.

  FILE            a recording, as \`sim --out\` or the replay page saves it
  --format        text: readable tables (the default)
                  json: one object, exact; durations in ms, shares from 0 to 1
                  csv: one table for a spreadsheet. Text that looks like a formula is prefixed with an apostrophe.
  --table NAME    the table for csv: seats, a row for each node (the default); clusters, one row of metrics; violations
  --output FILE   the output file (stdout). --out is the same.
  --locale TAG    for csv: en uses commas, es uses semicolons and decimal commas (the system's locale)

Percentiles are by nearest rank over all responses in the round. A node's queue counts unhandled messages and requests.
A live leader is a node that believes it is the leader and is neither crashed nor paused; holding a lease is a mission metric.
A damaged recording is analysed up to the damage, and the damage is reported.
Exit status: 0 written, 1 written, but the recording is damaged or a digest differs,
2 bad arguments or no recording.`

/** Runs `report` and returns the output for stdout, the notes for stderr and the exit status. */
export function runReport(
  args: readonly string[],
): ({ lines: string[] } | { parts: Iterable<string> }) & { notes?: string[]; status: 0 | 1 } {
  const { values, positionals } = parseOptions(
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
  const outputFile = values.output ?? values.out
  if (file === undefined) throw new UsageError('No recording given. Usage: netsplit report FILE')
  if (values.output !== undefined && values.out !== undefined)
    throw new UsageError('--output and --out are the same: give one.')
  const outputFormat = parseChoice('format', values.format ?? 'text', outputFormats)
  const tableName = parseChoice('table', values.table ?? 'seats', REPORT_TABLES)
  if (values.table !== undefined && outputFormat !== 'csv') throw new UsageError('--table requires --format csv.')
  if (outputFile !== undefined && resolveUserPath(outputFile) === resolveUserPath(file))
    throw new UsageError('--output names the recording itself, which would be overwritten.')
  const locale = parseLocale(values.locale)
  const parsed = parseRecording(readText(file))
  if (!parsed.ok) throw new UsageError(`${file}: ${parsed.error}`)
  const replayed = replay(parsed.recording, parsed.damage)
  const mission = missionOf(parsed.recording.header)
  const report = buildReport(replayed, mission)
  const status = report.isVerified ? 0 : 1
  const notes = replayWarnings(replayed)
  const named = { report, recordingInfo: null }
  const parts =
    outputFormat === 'csv'
      ? reportCsv(tableName, [named], mission.title, t, csvDialectFor(locale))
      : outputFormat === 'json'
        ? [`${reportJson(named)}\n`]
        : formatReport(report, mission).map(line => `${line}\n`)
  if (outputFile !== undefined) {
    writeChunks(outputFile, parts)
    return {
      lines: [
        `Report on ${formatCount(report.nodes.length, 'node')} and ${formatCount(report.violations.length, 'violation', 'violations')}, as ${outputFormat}, to ${outputFile}`,
      ],
      notes,
      status,
    }
  }
  return outputFormat === 'text' ? { lines: formatReport(report, mission), notes, status } : { parts, notes, status }
}

const formatValue = (line: MetricRow): string => formatMetricValue(line) ?? `- (${line.missingReason ?? ''})`
const metricRow = (metric: MissionMetric): string[] => [
  metric.title,
  formatMetric(metric.value, metric.unit),
  metric.met === null ? '' : metric.met ? t.head.met : t.head.missed.toUpperCase(),
  metric.objective === null ? '' : `(${formatObjective(metric)})`,
]

/** Formats a report as text tables. */
function formatReport(report: Report, mission: Mission): string[] {
  const [first] = report.seats
  const columns = first === undefined ? [] : seatMetricRows(first, report, t)
  const seats = report.seats.map(seat => seatMetricRows(seat, report, t))
  return [
    `${mission.title} (${mission.id}), cluster ${report.cluster}, round ${report.round}: ${formatCount(report.nodes.length, 'node')}, seed ${report.seed}, level ${report.level}, ${formatClock(report.endMs)}`,
    ...(report.closed ? [] : ['The round was not finished.']),
    '',
    ...(report.result === null ? [t.noResult] : formatResult(report.result)),
    '',
    ...formatCauses(report.causes, report.violations),
    ...metricGroups([report], t).flatMap(({ title, lines }) => [
      '',
      title,
      ...indented(formatTable(lines.map(line => [line.label, formatValue(line)]))),
    ]),
    '',
    "The mission's own metrics",
    ...indented(formatTable(report.missionMetrics.map(metricRow))),
    // One column for each node, because one for each metric would be too wide for a terminal.
    '',
    t.tables.seats,
    ...indented(
      formatTable([
        [t.seats.node, ...report.seats.map(({ node }) => node)],
        [t.seats.playedBy, ...report.seats.map(({ playedBy }) => t.playedBy[playedBy])],
        [t.seats.believed, ...report.seats.map(({ misconception }) => misconception ?? '-')],
        ...columns.map(({ label }, index) => [
          label,
          ...seats.map(lines => formatMetricValue(lines[index] ?? { value: null, unit: 'count' }) ?? '-'),
        ]),
      ]),
    ),
  ]
}
