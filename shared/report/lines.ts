import { ERROR_CAUSES } from '../analysis/load.ts'
import { inTimePercent } from '../analysis/score.ts'
import type { Severity } from '../sim/model/facts.ts'
import { classOf } from './class.ts'
import type { Report, SeatReport } from './report.ts'
import type { ReportText } from './words.ts'
import { secondsText } from '../i18n/format.ts'

/**
 * A labelled metric of a report. The report page, the command line and the CSV export are all built from these rows. An
 * `ms` value is an integer, and a `percent` value is from 0 to 100.
 */
export interface Line {
  key: string
  label: string
  value: number | null
  unit: 'ms' | 'percent' | 'count'
  /** Why there is no value. */
  why: string | null
}
export interface LineGroup {
  key: string
  title: string
  lines: readonly Line[]
}

const SEVERITIES: readonly Severity[] = ['severe', 'liveness', 'minor']
const percentOf = (share: number | null): number | null => (share === null ? null : share * 100)

/** Sums the decision counts of all students. Returns null if no decisions could be evaluated. */
export function qualityTogether(reports: readonly Report[]): { offered: number; agreed: number } | null {
  const summaries = reports.flatMap(({ seats }) => seats.flatMap(({ quality }) => (quality === null ? [] : [quality])))
  return summaries.length === 0
    ? null
    : {
        offered: summaries.reduce((sum, one) => sum + one.offered, 0),
        agreed: summaries.reduce((sum, one) => sum + one.agreed, 0),
      }
}

/** Returns the grouped metrics of one cluster or of several combined. Needs at least one report. */
export function metricGroups(reports: readonly Report[], t: ReportText): LineGroup[] {
  const { clients, earned, errors, upShare, runningShare, leaderless, behind, queue, missedBeats, skewMs } =
    classOf(reports)
  const quality = qualityTogether(reports)
  const { lines: names, why } = t
  const noLatencyReason = clients === null ? why.noClients : why.nobodyAnswered
  const line = (
    key: keyof ReportText['lines'],
    value: number | null,
    unit: Line['unit'] = 'count',
    reason: string = why.noClients,
  ): Line => ({ key, label: names[key], value, unit, why: value === null ? reason : null })
  const group = (key: keyof ReportText['groups'], lines: readonly Line[]): LineGroup => ({
    key,
    title: t.groups[key],
    lines,
  })
  const copies = (one: Line): Line => (behind === null ? one : { ...one, label: t.counted(one.label, behind.unit) })
  const unjudged = reports.some(({ seats }) => seats.some(({ playedBy }) => playedBy !== 'bot'))
    ? why.factsOnly
    : why.noStudents
  return [
    group('customers', [
      line('earned', earned.total),
      line('asked', clients?.asked ?? null),
      line('answered', clients?.answered ?? null),
      line(
        'inTime',
        inTimePercent(clients?.inTimeShare ?? null),
        'percent',
        clients === null ? why.noClients : why.nobodyDone,
      ),
      line('excused', clients?.excused ?? null),
      line('open', clients?.open ?? null),
      line('p50', clients?.latencyMs['50'] ?? null, 'ms', noLatencyReason),
      line('p95', clients?.latencyMs['95'] ?? null, 'ms', noLatencyReason),
      line('p99', clients?.latencyMs['99'] ?? null, 'ms', noLatencyReason),
      line('p999', clients?.latencyMs['99.9'] ?? null, 'ms', noLatencyReason),
    ]),
    group(
      'errors',
      ERROR_CAUSES.map(cause => line(cause, clients === null ? null : errors[cause])),
    ),
    group('nodes', [
      line('up', percentOf(upShare), 'percent'),
      line('running', percentOf(runningShare), 'percent'),
      line('leaderless', leaderless?.ms ?? null, 'ms', why.noLeaders),
      line('leaderlessShare', percentOf(leaderless?.share ?? null), 'percent', why.noLeaders),
    ]),
    group('load', [
      line('queueMost', queue.max),
      line('queueMean', queue.mean),
      copies(line('behindMost', behind?.max ?? null, 'count', why.notReplicated)),
      copies(line('behindMean', behind?.mean ?? null, 'count', why.notReplicated)),
      line('missedBeats', missedBeats, 'count', why.noBeats),
      line('skew', skewMs, 'ms'),
    ]),
    group('decisions', [
      line(
        'quality',
        quality === null || quality.offered === 0 ? null : (100 * quality.agreed) / quality.offered,
        'percent',
        quality === null ? unjudged : why.noDecisions,
      ),
      line('decisions', quality?.offered ?? null, 'count', unjudged),
      ...SEVERITIES.map(severity =>
        line(
          severity,
          reports.reduce((sum, { violations }) => sum + violations.filter(one => one.severity === severity).length, 0),
        ),
      ),
    ]),
  ]
}

/** Returns the numeric metrics of one seat of `report`. */
export function seatLines(seat: SeatReport, report: Report, t: ReportText): Line[] {
  const { seats: names, why } = t
  const { quality, behind } = seat
  const hasClients = report.metrics.clients !== null
  const line = (
    key: keyof ReportText['seats'],
    value: number | null,
    unit: Line['unit'] = 'count',
    reason: string = why.noClients,
  ): Line => ({ key, label: names[key], value, unit, why: value === null ? reason : null })
  const unit = report.metrics.behind?.unit
  const copies = (one: Line): Line => (unit === undefined ? one : { ...one, label: t.counted(one.label, unit) })
  const unjudged = seat.playedBy === 'bot' ? why.noStudents : why.factsOnly
  const ifHasClients = (value: number): number | null => (hasClients ? value : null)
  const unanswered = hasClients ? why.answeredNobody : why.noClients
  return [
    line('decided', seat.decided),
    line('byRule', seat.byRule),
    line('refused', seat.refused),
    line('judged', quality?.offered ?? null, 'count', unjudged),
    line('agreed', quality?.agreed ?? null, 'count', unjudged),
    line(
      'quality',
      quality === null || quality.offered === 0 ? null : (100 * quality.agreed) / quality.offered,
      'percent',
      quality === null ? unjudged : why.noDecisions,
    ),
    line('received', seat.messages.received),
    line('handled', seat.messages.handled),
    line('requests', ifHasClients(seat.requests.received)),
    line('answered', ifHasClients(seat.requests.answered)),
    line('turnedAway', ifHasClients(seat.requests.refused)),
    line('sentOn', ifHasClients(seat.requests.sentOn)),
    line('expired', ifHasClients(seat.requests.expired)),
    line('unreachable', ifHasClients(seat.requests.unreachable)),
    line('p50', seat.latencyMs['50'], 'ms', unanswered),
    line('p95', seat.latencyMs['95'], 'ms', unanswered),
    line('p99', seat.latencyMs['99'], 'ms', unanswered),
    line('up', percentOf(seat.upShare), 'percent'),
    line('running', percentOf(seat.runningShare), 'percent'),
    line('queueMost', seat.queue.max),
    line('queueMean', seat.queue.mean),
    copies(line('behindMost', behind?.max ?? null, 'count', why.notReplicated)),
    copies(line('behindMean', behind?.mean ?? null, 'count', why.notReplicated)),
    line('missedBeats', seat.missedBeats, 'count', why.noBeats),
    line('offset', seat.offsetMs, 'ms'),
    line('breaches', seat.violations.length),
  ]
}

/**
 * Formats a value, e.g. `587 ms`, `15.4 s`, `95.1%`, `2` or `0.28`. Never rounds up to 100%. Returns null for a missing
 * value.
 */
export function valueText({ value, unit }: Pick<Line, 'value' | 'unit'>): string | null {
  if (value === null) return null
  if (unit === 'ms') return Math.abs(value) < 1_000 ? `${Math.round(value)} ms` : secondsText(value, 'tenths')
  if (unit === 'percent')
    return `${Number.isInteger(value) ? value : Math.min(value < 100 ? 99.9 : value, value).toFixed(1)}%`
  return Number.isInteger(value) ? String(value) : value.toFixed(2)
}
