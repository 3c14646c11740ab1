import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { Request, Response } from 'express'
import { storedScoreOf } from '#shared/analysis/stored-metrics.ts'
import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { identifyRequester, readBearerKeys } from './bearer-keys.ts'
import type { Requester } from './bearer-keys.ts'
import type { NewRecording, ShareLink } from '../store/types.ts'
import { findRecording } from './recording-access.ts'
import type { RecordingLookup, RouteDependencies } from './recording-access.ts'
import { sendError } from './errors.ts'
import { parseStoredMetrics } from './played-rounds.ts'
import { findOpeningStory } from './stories.ts'
import { recordOf } from '../class/record-store.ts'
import { RecordingDownloads } from './downloads/downloads.ts'

/** A recording with the seats that a student played at some point. */
type PlayedRecording = NewRecording & { readonly playedSeats: ReadonlySet<number> }

/**
 * `record` is the class record, or null if personal data was erased. `round` holds recordings of the same round.
 */
interface RecordingContext {
  stored: PlayedRecording
  record: ClassRecord | null
  round: readonly NewRecording[]
}

// The cast is safe because only this program writes the store.
const headerOf = ({ header }: NewRecording): RecordingHeader => header as RecordingHeader

/** Returns the class's title and the round's date, which would help to identify the players of an anonymous round. */
const originOf = (
  { startedAtMs }: NewRecording,
  record: ClassRecord | null,
): Pick<RecordingInfo, 'classTitle' | 'startedAtMs'> => ({
  ...(record === null ? {} : { classTitle: record.title }),
  ...(startedAtMs === undefined ? {} : { startedAtMs }),
})

/**
 * Returns the metadata of a recording that the requester may see. An instructor sees all names, and a student only
 * their own. As in the debrief, only an instructor learns the ids of the other clusters' recordings.
 */
export function metadataFor({ stored, record, round }: RecordingContext, requester: Requester): RecordingInfo {
  const visible = requester.role === 'instructor' ? round : []
  const names = new Map(visible.length === 0 ? [] : record?.students.map(({ id, name }) => [id, name]))
  const studentsOf = (recording: NewRecording) =>
    headerOf(recording).nodes.flatMap((node, seat) => {
      const seats = record && seatingOf(record, recording.round)?.clusters[recording.cluster]
      const name = names.get(seats?.[seat] ?? '')
      return name === undefined ? [] : { node, name }
    })
  return {
    viewer: requester.role,
    ...(requester.role === 'instructor' ? { classCode: stored.classId } : {}),
    ...(requester.role === 'anyone' ? {} : originOf(stored, record)),
    clusters: visible.map(recording => ({
      id: recording.recordingId,
      name: headerOf(recording).cluster,
      students: studentsOf(recording),
    })),
    seats: seatsOf(stored, record).map(({ node, student, name }) => {
      const isOwn = requester.role === 'student' && requester.id === student
      return { node, name: requester.role === 'instructor' || isOwn ? name : null, isOwn: isOwn }
    }),
  }
}

/** Returns the metadata for a share link, which is the same for every requester. It has no class code and no ids. */
function metadataForShare(share: ShareLink, stored: PlayedRecording, record: ClassRecord | null): RecordingInfo {
  return {
    viewer: share.names ? 'link with names' : 'anyone',
    ...(share.names ? originOf(stored, record) : {}),
    clusters: [],
    seats: seatsOf(stored, record).map(({ node, name }) => ({ node, name: share.names ? name : null, isOwn: false })),
  }
}

/**
 * Adds the stored score and answers of each student whom the viewer may know by name. An earlier round cannot be scored
 * again.
 */
function withScores(info: RecordingInfo, stored: NewRecording, metrics: RoundMetrics | null): RecordingInfo {
  const seats = info.seats.map(seat => {
    const score = seat.name === null ? null : storedScoreOf(metrics, seat.node)
    const answers = metrics?.seats.find(({ node }) => node === seat.node)?.answers
    return score === null ? seat : { ...seat, score, ...(answers && { answers }) }
  })
  return { ...info, seats, ...(seats.some(({ answers }) => answers) && { missionId: headerOf(stored).missionId }) }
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

/**
 * Registers the routes for a recording's text, stored facts and metadata. The id may be that of a share link. Such
 * responses are not cacheable, so that they cannot outlive the link.
 */
export function recordingRoutes(ports: RouteDependencies): void {
  const { classes, store, access, studentRouter } = ports
  const downloads = new RecordingDownloads(store)

  /** Returns whether a request has a key of the class. Wrong keys are counted, but the recording does not need one. */
  async function isClassMember(request: Request, classId: string): Promise<boolean> {
    const keys = readBearerKeys(request.headers) ?? []
    const row = keys.length === 0 ? null : await access.readClass(request, classId)
    if (row === null) return false
    const { requester, wrongKeys } = identifyRequester(row, keys)
    await access.guesses.require(request, { wrongGuesses: wrongKeys, isExempt: true })
    return requester.role !== 'anyone'
  }

  studentRouter.get('/api/recordings/:id', async (request, response) => {
    const lookup = await findRecording(ports, request, response)
    const { stored, share, isErased } = lookup
    // A question typed by the instructor may name a student, so typed text is sent only to class members and through
    // share links that were created with student names enabled.
    const includesTypedText = share?.names ?? (await isClassMember(request, stored.classId))
    const text = await downloads.text(stored, { includesTypedText, isErased }, response)
    if (text !== null) sendCompressed(response.type('text/plain; charset=utf-8'), lookup, text.packed)
  })

  studentRouter.get('/api/recordings/:id/facts', async (request, response) => {
    const lookup = await findRecording(ports, request, response)
    await classes.find(lookup.stored.classId)?.rounds.factsCached
    const facts = await downloads.facts(lookup.stored, response)
    if (facts === null) return
    if (facts.packed === null) return sendError(response, 404, { code: 'facts-not-stored' })
    sendCompressed(response.type('json'), lookup, facts.packed)
  })

  studentRouter.get('/api/recordings/:id/about', async (request, response) => {
    const lookup = await findRecording(ports, request, response)
    const text = await downloads.text(lookup.stored, { includesTypedText: true, isErased: lookup.isErased }, response)
    if (text === null) return
    const { share } = lookup
    const stored = { ...lookup.stored, playedSeats: text.playedSeats }
    // Read the stored record, because the class may be closed. It is persisted before pages see it, so it is current.
    const row = await access.readClass(request, stored.classId)
    if (row === null) return sendError(response, 404, { code: 'recording-not-found' })
    const record = recordOf(row)
    response.setHeader('Cache-Control', 'no-store')
    const send = async (info: RecordingInfo): Promise<void> => {
      const story = await findOpeningStory(ports, stored, record, info.viewer === 'instructor')
      const metrics = parseStoredMetrics((await store.readResult(stored.recordingId)) ?? 'null')
      response.json({ ...withScores(info, stored, metrics), story })
    }
    // A share link gives every requester the same response, so keys are ignored.
    if (share !== null) return send(metadataForShare(share, stored, record))
    const requester = await access.authenticateIn(row, request)
    const recordings = requester.role === 'instructor' ? await store.listRecordings(stored.classId) : []
    const round = recordings.filter(recording => recording.round === stored.round)
    await send(metadataFor({ stored, record, round }, requester))
  })
}

/** Sends gzip-compressed content. If the requester does not accept gzip, it is decompressed as a stream. */
function sendCompressed(response: Response, { share }: RecordingLookup, packed: Uint8Array): void {
  if (response.destroyed) return
  response.setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store').vary('Accept-Encoding')
  // Avoid `send`, which would hash the whole body for an ETag on the main thread for every request.
  if (response.req.acceptsEncodings('gzip') === 'gzip') response.setHeader('Content-Encoding', 'gzip').end(packed)
  // The pipeline fails if the requester disconnects. It closes both streams itself, so the error can be ignored.
  else pipeline(createGunzip().end(packed), response, () => {})
}
