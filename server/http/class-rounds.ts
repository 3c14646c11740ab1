import type { Express } from 'express'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { placesOf, seatingOf } from '#shared/classroom/seatings.ts'
import type { ClassHistory, PlayedRound, PlayedRounds, SeatedRound, SeatedRounds } from '#shared/wire/rounds.ts'
import { isPlaying } from './recording-access.ts'
import type { RouteDependencies } from './recording-access.ts'
import { recordOf } from '../class/record-store.ts'
import type { Requester } from './bearer-keys.ts'
import type { NewRecording } from '../store/types.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { sendError } from './errors.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { historyOf, roundsFor } from './played-rounds.ts'

/** Registers the routes that list the finished rounds of an open or closed class, for its instructors and students. */
export function roundRoutes(router: Express, ports: RouteDependencies): void {
  const { classes, store, access } = ports

  /**
   * Registers a route that responds with `buildResponse` of the finished rounds' recordings if `isAllowed` accepts the
   * requester.
   */
  const addRoute = (
    resource: 'recordings' | 'seatings' | 'history',
    isAllowed: (requester: Requester) => boolean,
    refusal: ServerError,
    buildResponse: (
      played: NewRecording[],
      record: ClassRecord | null,
      requester: Requester,
    ) => PlayedRounds | SeatedRounds | ClassHistory,
  ): void => {
    router.get(`/api/classes/:code/${resource}`, async (request, response) => {
      const authenticated = await access.authenticate(request, response)
      if (authenticated === null) return
      const { row, requester } = authenticated
      if (!isAllowed(requester)) return sendError(response, JOIN_ERROR_CODES.badSecret, refusal)
      const record = recordOf(row)
      // A large class has thousands of recordings, and all its students ask for their own at the same moment.
      const places = requester.role === 'student' && record !== null ? placesOf(record, requester.id) : undefined
      const played = (await store.listRecordings(row.classId, places)).filter(
        ({ round }) => !row.open || !isPlaying(classes.find(row.classId)?.record ?? record, round),
      )
      response.json(buildResponse(played, record, requester))
    })
  }
  addRoute(
    'recordings',
    ({ role }) => role !== 'anyone',
    { code: 'members-only' },
    (played, record, requester) => ({ rounds: roundsFor(played, record, requester) }),
  )
  addRoute('history', ({ role }) => role === 'instructor', { code: 'instructor-only' }, historyOf)
  addRoute(
    'seatings',
    ({ role }) => role === 'instructor',
    { code: 'instructor-only' },
    (played, record, requester) => ({
      rounds: withSeats(roundsFor(played, record, requester).toReversed(), played, record),
    }),
  )
}

function withSeats(
  rounds: readonly PlayedRound[],
  recordings: readonly NewRecording[],
  record: ClassRecord | null,
): SeatedRound[] {
  const recordingsById = new Map(recordings.map(recording => [recording.recordingId, recording]))
  const seatsOf = (id: string): readonly (string | null)[] => {
    const recording = recordingsById.get(id)
    return (record && recording && seatingOf(record, recording.round)?.clusters[recording.cluster]) ?? []
  }
  return rounds.map(played => ({
    ...played,
    clusters: played.clusters.map(item => ({
      ...item,
      seats: seatsOf(item.id),
      stars: played.isOutdated && item.stars,
    })),
  }))
}
