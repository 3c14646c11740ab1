import type { Header } from '#shared/recording/format.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import type { RecordingAbout } from '#shared/wire/about.ts'
import type { Asker } from './bearer-keys.ts'
import type { NewRecording, Share } from '../store/types.ts'

/** A recording, and the seats of it that a student played at any time. */
type Played = NewRecording & { readonly playedSeats: ReadonlySet<number> }

/** `record`: the class's, null when nothing personal is left of it. `round`: the recordings of the same round. */
interface Known {
  stored: Played
  record: ClassRecord | null
  round: readonly NewRecording[]
}

// What stands in the store was written by this program.
const headerOf = ({ header }: NewRecording): Header => header as Header

/**
 * What an asker may know of a recording. An instructor is told all names, and a student their own alone. The other
 * recordings of the round are an instructor's to know: as after the round, nobody else learns of another cluster's.
 */
export function aboutFor({ stored, record, round }: Known, asker: Asker): RecordingAbout {
  const own = headerOf(stored)
  const shown = asker.role === 'instructor' ? round : round.filter(one => one.recordingId === stored.recordingId)
  return {
    viewer: asker.role,
    ...(asker.role === 'instructor' ? { classCode: stored.classId } : {}),
    clusters: shown.map(one => ({
      id: one.recordingId,
      name: headerOf(one).cluster,
      sameSeed: headerOf(one).seed === own.seed,
    })),
    seats: seatsOf(stored, record).map(({ node, student, name }) => {
      const isOwn = asker.role === 'student' && asker.id === student
      return { node, name: asker.role === 'instructor' || isOwn ? name : null, own: isOwn }
    }),
  }
}

/** What a link tells, whoever opens it: nothing of the class, and the recording under the link's own id. */
export function aboutThrough(share: Share, stored: Played, record: ClassRecord | null): RecordingAbout {
  return {
    viewer: share.names ? 'link with names' : 'anyone',
    clusters: [{ id: share.shareId, name: headerOf(stored).cluster, sameSeed: true }],
    seats: seatsOf(stored, record).map(({ node, name }) => ({ node, name: share.names ? name : null, own: false })),
  }
}

/**
 * Which student played each seat; nobody at one that a bot played from beginning to end. A student who was taken off
 * the list has no name.
 */
function seatsOf(
  stored: Played,
  record: ClassRecord | null,
): { node: string; student: string | null; name: string | null }[] {
  const { nodes } = headerOf(stored)
  const seats = record === null ? undefined : seatingOf(record, stored.round)?.clusters[stored.cluster]
  return nodes.map((node, seat) => {
    const student = stored.playedSeats.has(seat) ? (seats?.[seat] ?? null) : null
    return { node, student, name: record?.students.find(({ id }) => id === student)?.name ?? null }
  })
}
