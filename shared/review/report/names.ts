import type { NodeId } from '../../sim/model/types.ts'
import type { RecordingInfo } from '../../wire/recording-info.ts'
import { terminalSafeJson } from '../../export/format.ts'
import { aggregateMetrics } from './class-metrics.ts'
import type { Report, SeatReport } from './report.ts'

/** A report, with what its viewer may know about the players. `recordingInfo` is null if that is unavailable. */
export interface ReportWithViewerInfo {
  report: Report
  recordingInfo: RecordingInfo | null
}
export interface VisibleSeat {
  seat: SeatReport
  name: string | null
  isOwn: boolean
}

/**
 * Returns the name of a node's player if the viewer may see it. Instructors see all names, as do viewers of a share
 * link that includes names. A student sees only their own, and others none. This applies even if the server sent more.
 */
export function visibleNameOf(recordingInfo: RecordingInfo | null, node: NodeId): string | null {
  const seatInfo = recordingInfo?.seats.find(seat => seat.node === node)
  if (recordingInfo === null || seatInfo === undefined) return null
  switch (recordingInfo.viewer) {
    case 'instructor':
    case 'link with names':
      return seatInfo.name
    case 'student':
      return seatInfo.isOwn ? seatInfo.name : null
    case 'anyone':
      return null
  }
}

/** Returns true if the viewer is a student, who may not see other students' decisions or scores. */
export const isStudentViewer = ({ recordingInfo }: Pick<ReportWithViewerInfo, 'recordingInfo'>): boolean =>
  recordingInfo?.viewer === 'student'

/**
 * Returns the seats and names that the viewer may see: all seats, or only a student's own. A stored score takes the
 * place of the computed one, so that the report agrees with the term's table.
 */
export function visibleSeats(named: ReportWithViewerInfo): VisibleSeat[] {
  const { report, recordingInfo } = named
  const isOwn = (id: NodeId): boolean =>
    isStudentViewer(named) && recordingInfo?.seats.some(({ node, isOwn }) => isOwn && node === id) === true
  const seats = report.seats.map(seat => ({
    seat: { ...seat, score: recordingInfo?.seats.find(({ node }) => node === seat.node)?.score ?? seat.score },
    name: visibleNameOf(recordingInfo, seat.node),
    isOwn: isOwn(seat.node),
  }))
  if (!isStudentViewer(named)) return seats
  return seats
    .filter(({ isOwn }) => isOwn)
    .map(({ seat, ...own }) => ({
      ...own,
      seat: { ...seat, wrongAnswers: seat.wrongAnswers.filter(({ isByEarlierStudent }) => !isByEarlierStudent) },
    }))
}

/** Serialises a report as single-line JSON, with only the seats and names that the viewer may see. */
export function reportJson(named: ReportWithViewerInfo): string {
  return terminalSafeJson(withNames(named))
}

/** Serialises at least one report, and the combined metrics, as single-line JSON. */
export function classReportJson(all: readonly ReportWithViewerInfo[]): string {
  return terminalSafeJson({
    format: 'netsplit-class-report/3',
    clusters: all.map(withNames),
    class: aggregateMetrics(all.map(({ report }) => report)),
  })
}

function withNames(named: ReportWithViewerInfo): object {
  const seats = visibleSeats(named)
  const hasNames = seats.some(({ name }) => name !== null)
  return { ...named.report, seats: seats.map(({ seat, name }) => (hasNames ? { name, ...seat } : seat)) }
}
