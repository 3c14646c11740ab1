import type { NodeId } from '../sim/model/types.ts'
import type { RecordingAbout } from '../wire/about.ts'
import { plainJson } from '../export/format.ts'
import { classOf } from './class.ts'
import type { Report, SeatReport } from './report.ts'

/** A report, with what its viewer may know about the players. `recordingInfo` is null if that is unavailable. */
export interface Named {
  report: Report
  about: RecordingAbout | null
}
export interface NamedSeat {
  seat: SeatReport
  name: string | null
  own: boolean
}

/**
 * Returns a node's player if the viewer may see the name. Instructors and links with names see all names, a student
 * only their own, and others none. This applies even if the server sent more.
 */
export function nameOf(about: RecordingAbout | null, node: NodeId): string | null {
  const seatInfo = about?.seats.find(one => one.node === node)
  if (about === null || seatInfo === undefined) return null
  switch (about.viewer) {
    case 'instructor':
    case 'link with names':
      return seatInfo.name
    case 'student':
      return seatInfo.own ? seatInfo.name : null
    case 'anyone':
      return null
  }
}

/** Returns true if the viewer is a student, who may not see other students' decisions or their quality. */
export const isStudents = ({ about }: Pick<Named, 'about'>): boolean => about?.viewer === 'student'

/** Returns the seats and names that the viewer may see: all seats, or only a student's own. */
export function namedSeats(named: Named): NamedSeat[] {
  const { report, about } = named
  const isOwn = (id: NodeId): boolean =>
    isStudents(named) && about?.seats.some(({ node, own }) => own && node === id) === true
  const seats = report.seats.map(seat => ({ seat, name: nameOf(about, seat.node), own: isOwn(seat.node) }))
  return isStudents(named) ? seats.filter(({ own }) => own) : seats
}

/** Serialises a report as single-line JSON, with only the seats and names that the viewer may see. */
export function reportJson(named: Named): string {
  return plainJson(withNames(named))
}

/** Serialises at least one report, and the combined metrics, as single-line JSON. */
export function classJson(all: readonly Named[]): string {
  return plainJson({
    format: 'netsplit-class-report/1',
    clusters: all.map(withNames),
    class: classOf(all.map(({ report }) => report)),
  })
}

function withNames(named: Named): object {
  const seats = namedSeats(named)
  const hasNames = seats.some(({ name }) => name !== null)
  return { ...named.report, seats: seats.map(({ seat, name }) => (hasNames ? { name, ...seat } : seat)) }
}
