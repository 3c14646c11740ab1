import type { Header } from '#shared/recording/format.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import type { RecordingInfo } from '#shared/wire/about.ts'
import type { Requester } from './bearer-keys.ts'
import type { NewRecording, Share } from '../store/types.ts'

/** A recording with the seats that a student played at some point. */
type PlayedRecording = NewRecording & { readonly playedSeats: ReadonlySet<number> }

/**
 * `record` is the class record, or null if personal data was erased. `round` holds all recordings of the same round.
 */
interface RecordingContext {
  stored: PlayedRecording
  record: ClassRecord | null
  round: readonly NewRecording[]
}

// The cast is safe because only this program writes the store.
const headerOf = ({ header }: NewRecording): Header => header as Header

/**
 * Returns the metadata of a recording that the requester may see. An instructor sees all names, and a student only
 * their own. As in the debrief, only an instructor learns the ids of the other clusters' recordings.
 */
export function metadataFor({ stored, record, round }: RecordingContext, requester: Requester): RecordingInfo {
  const own = headerOf(stored)
  const visible =
    requester.role === 'instructor' ? round : round.filter(recording => recording.recordingId === stored.recordingId)
  return {
    viewer: requester.role,
    ...(requester.role === 'instructor' ? { classCode: stored.classId } : {}),
    clusters: visible.map(recording => ({
      id: recording.recordingId,
      name: headerOf(recording).cluster,
      sameSeed: headerOf(recording).seed === own.seed,
    })),
    seats: seatsOf(stored, record).map(({ node, student, name }) => {
      const isOwn = requester.role === 'student' && requester.id === student
      return { node, name: requester.role === 'instructor' || isOwn ? name : null, isOwn: isOwn }
    }),
  }
}

/**
 * Returns the metadata for a share link, which is the same for every requester. It omits the class code and replaces
 * the recording's id with the link's.
 */
export function metadataForShare(share: Share, stored: PlayedRecording, record: ClassRecord | null): RecordingInfo {
  return {
    viewer: share.names ? 'link with names' : 'anyone',
    clusters: [{ id: share.shareId, name: headerOf(stored).cluster, sameSeed: true }],
    seats: seatsOf(stored, record).map(({ node, name }) => ({ node, name: share.names ? name : null, isOwn: false })),
  }
}

/**
 * Returns the student who played each seat, or null for a seat that only a bot played. The name is null for a student
 * who was removed from the roster.
 */
function seatsOf(
  stored: PlayedRecording,
  record: ClassRecord | null,
): { node: string; student: string | null; name: string | null }[] {
  const { nodes } = headerOf(stored)
  const seats = record === null ? undefined : seatingOf(record, stored.round)?.clusters[stored.cluster]
  return nodes.map((node, seat) => {
    const student = stored.playedSeats.has(seat) ? (seats?.[seat] ?? null) : null
    return { node, student, name: record?.students.find(({ id }) => id === student)?.name ?? null }
  })
}
