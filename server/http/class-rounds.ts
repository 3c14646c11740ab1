import type { Express } from 'express'
import type { Header } from '#shared/recording/format.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import type { PlayedRound, PlayedRounds, SeatedRound, SeatedRounds } from '#shared/wire/rounds.ts'
import { askerOf, isPlaying, turnAway } from './recording-access.ts'
import type { RecordingPorts } from './recording-access.ts'
import { recordOf } from '../class/record-store.ts'
import type { Asker } from './bearer-keys.ts'
import type { NewRecording } from '../store/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'

/** Registers the routes that list the finished rounds of an open or closed class, for its instructors and students. */
export function roundRoutes(web: Express, ports: RecordingPorts): void {
  const { classes, store } = ports

  /**
   * Registers a route that responds with `buildResponse` of the finished rounds' recordings if `isAllowed` accepts the
   * requester.
   */
  const addRoute = (
    what: 'recordings' | 'seatings',
    may: (asker: Asker) => boolean,
    refusal: string,
    buildResponse: (played: NewRecording[], record: ClassRecord | null, asker: Asker) => PlayedRounds | SeatedRounds,
  ): void => {
    web.get(`/api/classes/:code/${what}`, async (request, response) => {
      response.setHeader('Cache-Control', 'no-store')
      const code = parseClassCode(request.params.code)
      const row = code === null ? null : await store.readClass(code)
      const asker: Asker | null = row === null ? { role: 'anyone' } : askerOf(ports, row, request, response)
      if (asker === null) return
      if (row === null || !may(asker)) return void turnAway(ports, row, request, response, refusal)
      const played = (await store.listRecordings(row.classId)).filter(
        ({ round }) => !row.open || !isPlaying(classes.find(row.classId)?.record ?? recordOf(row), round),
      )
      response.json(buildResponse(played, recordOf(row), asker))
    })
  }
  addRoute(
    'recordings',
    ({ role }) => role !== 'anyone',
    'Only who belongs to a class is told what it played.',
    (played, record, asker) => ({ rounds: roundsFor(played, record, asker) }),
  )
  addRoute(
    'seatings',
    ({ role }) => role === 'instructor',
    'Only an instructor of the class can do this.',
    (played, record, asker) => ({ rounds: withSeats(roundsFor(played, record, asker).toReversed(), played, record) }),
  )
}

function withSeats(
  rounds: readonly PlayedRound[],
  recordings: readonly NewRecording[],
  record: ClassRecord | null,
): SeatedRound[] {
  const places = new Map(recordings.map(({ recordingId, cluster }) => [recordingId, cluster]))
  return rounds.map(played => {
    const seating = record === null ? null : seatingOf(record, played.round)
    return {
      ...played,
      clusters: played.clusters.map(one => ({ ...one, seats: seating?.clusters[places.get(one.id) ?? -1] ?? [] })),
    }
  })
}

/**
 * Returns the rounds that the requester may see, newest first. An instructor sees every cluster, and a student only the
 * clusters in which they had a seat. `record` is null if the class's personal data has been erased.
 */
function roundsFor(recordings: readonly NewRecording[], record: ClassRecord | null, asker: Asker): PlayedRound[] {
  const satIn = ({ round, cluster }: NewRecording, id: string): boolean =>
    record !== null && seatingOf(record, round)?.clusters[cluster]?.includes(id) === true
  const rounds = new Map<number, PlayedRound>()
  for (const one of recordings) {
    if (asker.role === 'anyone' || (asker.role === 'student' && !satIn(one, asker.id))) continue
    // The cast is safe because only this program writes the store.
    const { scenario: mission, cluster } = one.header as Header
    const { clusters } = rounds.get(one.round) ?? { clusters: [] }
    rounds.set(one.round, {
      round: one.round,
      mission,
      clusters: [...clusters, { id: one.recordingId, name: cluster }],
    })
  }
  return [...rounds.values()].toSorted((a, b) => b.round - a.round)
}
