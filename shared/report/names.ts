import type { NodeId } from '../sim/model/types.ts'
import type { RecordingAbout } from '../wire/about.ts'
import { plainJson } from '../export/format.ts'
import { classOf } from './class.ts'
import type { Report, SeatReport } from './report.ts'

/** A report with what its reader may know besides: who played. Null where nobody told. */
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
 * Whose name the reader may read: the instructor everybody's, a student only their own, anybody else nobody's. It holds
 * whatever was told.
 */
export function nameOf(about: RecordingAbout | null, node: NodeId): string | null {
  const told = about?.seats.find(one => one.node === node)
  if (about === null || told === undefined) return null
  switch (about.viewer) {
    case 'instructor':
    case 'link with names':
      return told.name
    case 'student':
      return told.own ? told.name : null
    case 'anyone':
      return null
  }
}

/** Whether the reader is a student, who reads of nobody else what they decided and how well. */
export const isStudents = ({ about }: Pick<Named, 'about'>): boolean => about?.viewer === 'student'

/**
 * The seats that the reader may read about, with the names that they may read: all of them, or a student's own alone.
 */
export function namedSeats(named: Named): NamedSeat[] {
  const { report, about } = named
  const isOwn = (id: NodeId): boolean =>
    isStudents(named) && about?.seats.some(({ node, own }) => own && node === id) === true
  const seats = report.seats.map(seat => ({ seat, name: nameOf(about, seat.node), own: isOwn(seat.node) }))
  return isStudents(named) ? seats.filter(({ own }) => own) : seats
}

/** A report as JSON on one line; with the seats and names that the reader may read. */
export function reportJson(named: Named): string {
  return plainJson(withNames(named))
}

/** The reports of a class as JSON on one line, with the figures of all together. At least one. */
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
