import type { Express } from 'express'
import type { Header } from '../../shared/recording/format.ts'
import type { ClassRecord } from '../../shared/classroom/class-record.ts'
import { seatingOf } from '../../shared/classroom/seatings.ts'
import type { PlayedRound, PlayedRounds } from '../../shared/wire/rounds.ts'
import { askerOf, isPlaying, turnAway } from './recording-access.ts'
import type { RecordingPorts } from './recording-access.ts'
import { recordOf } from '../class/record-store.ts'
import type { Asker } from './bearer-keys.ts'
import type { NewRecording } from '../store/types.ts'
import { readCode } from '../../shared/classroom/class-code.ts'

/** The way back to what a class has played, open or closed, for whoever shows a key of it. */
export function roundRoutes(web: Express, ports: RecordingPorts): void {
  const { classes, store } = ports

  web.get('/api/classes/:code/recordings', async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    const code = readCode(request.params.code),
      row = code === null ? null : await store.readClass(code)
    const asker: Asker | null = row === null ? { role: 'anyone' } : askerOf(ports, row, request, response)
    if (asker === null) return
    if (row !== null && asker.role !== 'anyone') {
      const played = (await store.listRecordings(row.classId)).filter(
        ({ round }) => !row.open || !isPlaying(classes.find(row.classId)?.record ?? recordOf(row), round),
      )
      return void response.json({ rounds: roundsFor(played, recordOf(row), asker) } satisfies PlayedRounds)
    }
    turnAway(ports, row, request, response, 'Only who belongs to a class is told what it played.')
  })
}

/**
 * An instructor is told every cluster of every round, and a student those in which they had a seat. `record`: null when
 * nothing personal is left of the class.
 */
export function roundsFor(
  recordings: readonly NewRecording[],
  record: ClassRecord | null,
  asker: Asker,
): PlayedRound[] {
  const satIn = ({ round, cluster }: NewRecording, id: string): boolean =>
    record !== null && seatingOf(record, round)?.clusters[cluster]?.includes(id) === true
  const rounds = new Map<number, PlayedRound>()
  for (const one of recordings) {
    if (asker.role === 'anyone' || (asker.role === 'student' && !satIn(one, asker.id))) continue
    // What stands in the store was written by this program.
    const { scenario, cluster } = one.header as Header,
      { clusters } = rounds.get(one.round) ?? { clusters: [] }
    rounds.set(one.round, {
      round: one.round,
      scenario,
      clusters: [...clusters, { id: one.recordingId, name: cluster }],
    })
  }
  return [...rounds.values()].toSorted((a, b) => b.round - a.round)
}
