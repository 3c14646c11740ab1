import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { fetchOwnWork } from '#client/link/api/own-work.ts'
import { fetchHistory, fetchSeatings, saveRoundCounted } from '#client/link/api/rounds.ts'
import { createPieceWriter, fetchClassWork } from '#client/link/api/work.ts'
import type { ClassAccess } from '#client/link/api/access.ts'
import { createBackup } from '#server/store/backup/backup.ts'
import { DATA_FILE } from '#server/store/lock.ts'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { parseSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { closeLater, temporaryFolder } from '../../cleanup.ts'
import { parseRecording, replay } from '../../recordings.ts'
import { startedFaults } from '../harness/chaos.ts'
import { expectOk, joinAt, startTestServer, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { TestClock } from '../harness/clock.ts'
import { httpRequest } from '../harness/played-class.ts'
import { routeFetchTo, unwrap } from '../work/work-fixtures.ts'
import browsers from './version-1.1/browsers.json' with { type: 'json' }
import stored from './version-1.1/classes.json' with { type: 'json' }
import { createDataFolder } from './version-1.1/data-folder.ts'

const { graded, playing, closed } = stored
const PLANNED_FAULTS = 'bridge ring flapping burst-loss corrupt rate hold restart adversary one-way'.split(' ')

function readGradedClass(file: string): ClassRecord {
  const row = withDatabase(file, {}, db => db.prepare('SELECT body FROM classes WHERE class_id = ?').get(graded.code))
  return JSON.parse(String(row?.['body']))
}

describe('a data folder of version 1.1', () => {
  let server: TestServer
  let clock: TestClock
  let original: ClassRecord
  beforeEach(async () => {
    const folder = createDataFolder()
    original = readGradedClass(join(folder, DATA_FILE))
    clock = new TestClock()
    server = await startTestServer({ folder, clock })
    closeLater(() => server.stop())
    routeFetchTo(() => server.url)
  })

  const joinAsInstructor = ({ code, key }: ClassAccess) => joinAt(server.url, code, { role: 'instructor', secret: key })

  test('has its class list, both kinds of homework, the work and the grades', async () => {
    expect(await unwrap(fetchClassWork(graded))).toMatchObject(stored.work)
  })

  test('has its past lessons', async () => {
    expect(await unwrap(fetchHistory(graded))).toEqual(stored.history)
  })

  test('gets the results that 1.1 computed in the browser', async () => {
    const fetchMetrics = async () => (await unwrap(fetchSeatings(graded))).rounds[0]?.clusters[0]?.metrics
    await expect.poll(fetchMetrics).toMatchObject(stored.metrics)
  })

  test.each([
    ['an open class', graded, ['bet', 'prediction', 'bookmark', ...PLANNED_FAULTS]],
    ['a closed class', closed, ['clock-strobe']],
  ])('replays the round of %s to its stored digest', async (_title, access, contents) => {
    const { id } = (await unwrap(fetchHistory(access))).rounds[0]!.clusters[0]!
    const read = parseRecording((await httpRequest(server.url, `/api/recordings/${id}`)).text)
    assert(read.ok, 'the recording is readable')
    const kinds = inputsOf(read.recording).map(input => (input.kind === 'fault' ? input.type : input.kind))
    expect(kinds).toEqual(expect.arrayContaining(contents))
    expect(replay(read.recording, read.damage)).toMatchObject({ digestOk: true, closed: true, damage: null })
  })

  test('has its survey answers in a backup after the class was saved again', async () => {
    await expectOk((await joinAsInstructor(graded)).command({ kind: 'session', plan: null }))
    await unwrap(saveRoundCounted(graded, 1, false))
    const file = join(temporaryFolder(), 'backup')
    await createBackup({ folder: server.folder }, file)
    expect(original.survey).toHaveProperty('after.receipts.length', 5)
    expect(readGradedClass(file)).toMatchObject({ uncountedRounds: [1], survey: original.survey })
  })

  test('resumes its long round at L0, with the rest of its fault plan', async () => {
    const page = await joinAsInstructor(playing)
    await page.first('instructorView')
    await expectOk(page.command({ kind: 'resume' }))
    await clock.advanceUntil('the last fault', () => startedFaults(page).length === PLANNED_FAULTS.length)
    expect(startedFaults(page).map(({ type }) => type)).toEqual(PLANNED_FAULTS)
    expect(page.lobby.durationMs).toBe(minutesToSimulatedMs(missions['election']!, 'L0', 20))
  })

  test('plays the next round of its lesson in progress', async () => {
    const page = await joinAsInstructor(graded)
    await expectOk(page.command({ kind: 'session-go', step: 1, cue: 0 }))
    await expectOk(page.command({ kind: 'start', chaos: true }))
    await until('the round', () => page.lobby.phase === 'round')
    expect(page.lobby).toMatchObject({ missionId: 'election', roundNumber: 2 })
  })

  test('accepts a homework code that was made before the update', async () => {
    const ben = { ...graded, key: stored.studentKeys.Ben }
    const item = roundItemOf((await unwrap(fetchOwnWork(ben))).exercises[0]!)
    await unwrap(createPieceWriter(ben, item, 0).submit(browsers.student.homeworkCode))
    const { pieces } = await unwrap(fetchClassWork(graded))
    expect(pieces.find(({ student }) => ben.key.startsWith(student))).toHaveProperty('submission.found.result.stars')
  })

  test('starts a lesson from a file of 1.1', async () => {
    const parsed = parseSessionPlan(browsers.instructor.lessonFile)
    assert(parsed.ok, 'the lesson is readable')
    const page = await joinAsInstructor(graded)
    await expectOk(page.command({ kind: 'session', plan: parsed.plan }))
    await expect.poll(() => page.all('session').at(-1)?.running?.plan.title).toBe('Saved as a file')
  })
})

test('a fault plan that version 1.1 saved is read whole', () => {
  const { planFile } = browsers.instructor
  expect(parsePlan(missions, planFile)).toEqual({ ok: true, plan: JSON.parse(planFile) })
})
