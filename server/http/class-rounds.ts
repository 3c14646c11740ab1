import type { Express, Router } from 'express'
import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { placesOf, seatingOf } from '#shared/classroom/seatings.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import { parseCachedResult } from '#shared/wire/cached-result.ts'
import type { ClassHistory, PlayedRound, PlayedRounds, SeatedRound, SeatedRounds } from '#shared/wire/rounds.ts'
import { isPlaying } from './recording-access.ts'
import type { RouteDependencies } from './recording-access.ts'
import { recordOf } from '../class/record-store.ts'
import type { Requester } from './bearer-keys.ts'
import type { NewRecording, ResultRow } from '../store/types.ts'
import type { ResultBackfill } from '../work/result-backfill.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { sendError } from './errors.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { historyOf, roundsFor } from './played-rounds.ts'

/** Registers the routes that list the finished rounds of an open or closed class, for its instructors and students. */
export function roundRoutes(
  router: Express,
  ports: RouteDependencies,
  backfill: Pick<ResultBackfill, 'fillClass'>,
): void {
  const { classes, store, access, studentRouter } = ports

  /**
   * Registers a route that responds with `buildResponse` of the finished rounds' recordings if `isAllowed` accepts the
   * requester.
   */
  const addRoute = (
    routes: Router,
    resource: 'recordings' | 'seatings' | 'history',
    isAllowed: (requester: Requester) => boolean,
    refusal: ServerError,
    buildResponse: (
      played: NewRecording[],
      record: ClassRecord | null,
      requester: Requester,
      classId: string,
    ) => PlayedRounds | Promise<SeatedRounds> | ClassHistory,
  ): void => {
    routes.get(`/api/classes/:code/${resource}`, async (request, response) => {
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
      response.json(await buildResponse(played, record, requester, row.classId))
    })
  }
  addRoute(
    studentRouter,
    'recordings',
    ({ role }) => role !== 'anyone',
    { code: 'members-only' },
    (played, record, requester) => ({ rounds: roundsFor(played, record, requester) }),
  )
  addRoute(router, 'history', ({ role }) => role === 'instructor', { code: 'instructor-only' }, historyOf)
  addRoute(
    router,
    'seatings',
    ({ role }) => role === 'instructor',
    { code: 'instructor-only' },
    async (played, record, requester, classId) => {
      await classes.find(classId)?.studentResultsStored
      const results = await store.listResults(classId)
      const counted = roundsFor(played, record, requester).filter(({ isUncounted }) => !isUncounted)
      const rounds = withSeats(counted.toReversed(), played, record, results)
      if (rounds.some(({ clusters }) => clusters.some(({ metrics }) => metrics === undefined)))
        void backfill.fillClass(classId)
      return { rounds }
    },
  )
}

/**
 * Registers the route by which an instructor's browser uploads a result that an earlier version cached there. The
 * server cannot verify it, so it stores it only for a recording that it has tried and failed to score.
 */
export function resultUploadRoute(router: Express, { store, access, json }: RouteDependencies): void {
  router.put('/api/classes/:code/results/:id', json, async (request, response) => {
    const authenticated = await access.authenticate(request, response)
    if (authenticated === null) return
    const { row, requester } = authenticated
    if (requester.role !== 'instructor')
      return sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'instructor-only' })
    const recording = await store.readRecording(request.params.id)
    if (recording?.classId !== row.classId) return sendError(response, 404, { code: 'recording-not-found' })
    const metrics = parseCachedResult(request.body)
    // The cast is safe because only this program writes the store.
    const { nodes } = recording.header as RecordingHeader
    if (metrics === null || metrics.seats.map(({ node }) => node).join() !== nodes.join())
      return sendError(response, 400, { code: 'unreadable-request' })
    const result = { recordingId: recording.recordingId, body: JSON.stringify(metrics) }
    response.json({ isStored: await store.guardedByKey(row).replaceUnscoredResult(result) })
  })
}

function withSeats(
  rounds: readonly PlayedRound[],
  recordings: readonly NewRecording[],
  record: ClassRecord | null,
  results: readonly ResultRow[],
): SeatedRound[] {
  // The cast is safe because only this program writes the store.
  const metricsById = new Map(results.map(row => [row.recordingId, JSON.parse(row.body) as RoundMetrics | null]))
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
      metrics: metricsById.get(item.id),
    })),
  }))
}
