// `database.sql` is the dump of a database that Netsplit 1.0 wrote: one finished round, one in progress,
// three homework rounds and a graded worksheet. `class.json` has the class's keys, what the instructor's browser had
// cached, and the rows that 1.0 exported. Neither file may be regenerated with a later version.

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { fetchSeatings } from '#client/api/rounds.ts'
import { createPieceWriter, fetchClassWork } from '#client/api/work.ts'
import { uploadCachedResults } from '#client/model/grading/term-cache.ts'
import { loadRecordingById, loadRecordingText } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import type { StartOptions } from '#server/start.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { termTables } from '#shared/lesson/term/export.ts'
import { buildTermTable } from '#shared/lesson/term/table.ts'
import { missionOf } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { parseOutdatedRecording } from '#shared/recording/header.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { texts as replayTexts } from '#text/replay'
import { readCsv } from '../../../shared/export/csv-reader.ts'
import { check, solve, taskOf } from '../../../shared/lesson/homework/solved.ts'
import { expectOk, joinAt, startTestServer, textOf, until } from '../../harness/classroom.ts'
import type { TestServer } from '../../harness/classroom.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { routeFetchTo, unwrap } from '../../coursework/work-fixtures.ts'
import stored from './class.json' with { type: 'json' }

/** The SQLite statements that create the database. */
export const DUMP = readFileSync(new URL('database.sql', import.meta.url), 'utf8')

const { instructor } = stored
const mission = missionOf({ missionId: 'quorum-store' })
const [recordingId = ''] = Object.keys(stored.browserCache.metrics)

/** The columns of each table that hold a result, by their index in what version 1.0 exported and their heading now. */
const RESULT_COLUMNS = {
  students: { 0: 'Student', 1: 'Attendance', 2: 'Mean score of class rounds', 3: 'Handed in', 5: 'Total points' },
  rounds: { 0: 'Student', 5: 'Node', 8: 'Right answers', 9: 'Wrong answers', 12: 'Score', 15: 'Requests served' },
  work: { 0: 'Student', 4: 'Grade', 5: 'Points', 6: 'Feedback', 7: 'Deadline', 8: 'Right answers', 12: 'Score' },
}

let server: TestServer

const fetchRecording = async (): Promise<string> =>
  (await httpRequest(server.url, `/api/recordings/${recordingId}`)).text

/** Builds the term's table up to the finished round. */
async function buildTerm() {
  const work = await unwrap(fetchClassWork(instructor))
  const { rounds } = await unwrap(fetchSeatings(instructor))
  return { ...work, term: buildTermTable(work, rounds.slice(0, 1)) }
}

/** Declares the tests of the class. `prepare` loads `DUMP` into a database, and returns where that is. */
export function testClassOfVersion1(prepare: () => Promise<Partial<StartOptions>>): void {
  beforeAll(async () => {
    const location = await prepare()
    // Otherwise the class would expire one day.
    vi.useFakeTimers({ now: stored.stoppedAtMs, toFake: ['Date'], shouldAdvanceTime: true })
    server = await startTestServer(location)
  })
  afterAll(async () => {
    await server.stop()
    vi.useRealTimers()
  })
  beforeEach(() => routeFetchTo(() => server.url))

  const untilScored = () =>
    expect.poll(async () => (await buildTerm()).term.rows[0]?.participations[0]?.status).toBe('played')

  test('has its attendance before a browser has uploaded anything', async () => {
    await untilScored()
    const { term } = await buildTerm()
    expect(term.rows[0]?.participations).toMatchObject([{ status: 'played', result: null, score: null }])
  })

  test.each(['students', 'rounds', 'work'] as const)(
    'exports the same results in the table of %s once the cache is uploaded',
    async table => {
      await untilScored()
      vi.stubGlobal('localStorage', { getItem: () => JSON.stringify(stored.browserCache) })
      await uploadCachedResults(instructor)
      const { term, exercises } = await buildTerm()
      const [headings = [], ...rows] = termTables(term, exercises)[table].rows
      const columns = Object.entries(RESULT_COLUMNS[table])
      expect(rows.map(row => columns.map(([, heading]) => String(row[headings.indexOf(heading)] ?? '')))).toEqual(
        readCsv(`${stored.csv[table].join('\r\n')}\r\n`).map(row => columns.map(([index]) => row[Number(index)])),
      )
    },
  )

  test('shows its round as it was played, and does not score it again', async () => {
    const states: LoadState[] = []
    await loadRecordingById(recordingId, state => states.push(state), new AbortController().signal)
    const loaded = states.at(-1)
    assert(loaded?.state === 'ready', 'the replay opens')
    expect(loaded.round).toMatchObject({ result: null, replayed: { digestOk: true } })
    expect(buildReport(loaded.round.replayed, mission).result).toBeNull()
  })

  test('says what to do with a file that would replay to another round', async () => {
    const states: LoadState[] = []
    const { header, entries } = parseOutdatedRecording(await fetchRecording(), mission)!
    const text = encodeRecording({ header: { ...header, seed: 1 }, entries })
    await loadRecordingText(text, '', state => states.push(state), new AbortController().signal)
    expect(states.at(-1)).toMatchObject({ state: 'failed', statusText: replayTexts.failed.otherVersion })
  })

  test('refuses an old homework code without touching the work, and can verify a new one', async () => {
    const before = await unwrap(fetchClassWork(instructor))
    const task = taskOf('quorum-store', before.exercises[0])
    const writer = createPieceWriter({ ...instructor, key: stored.studentKey }, roundItemOf(task.exercise), 1)
    expect(await writer.submit(stored.homeworkCode)).toMatchObject({ reason: textOf({ code: 'round-outdated' }) })
    expect((await unwrap(fetchClassWork(instructor))).pieces).toEqual(before.pieces)
    expect(check(encodeAttempt(task, solve(task).solution), task).ok).toBe(true)
  })

  test('closes its round in progress, and can play the next', async () => {
    const page = await joinAt(server.url, instructor.code, { role: 'instructor', secret: instructor.key })
    await until('the round to be closed', () => page.lobby.loadState === 'unreadable')
    await expectOk(page.command({ kind: 'brief' }))
    await expectOk(page.command({ kind: 'start', chaos: true }))
    await until('the next round', () => page.lobby.phase === 'round' && page.lobby.round === 3)
  })
}
