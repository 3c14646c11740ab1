import { join } from 'node:path'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { fetchOwnWork } from '#client/api/own-work.ts'
import { fetchHistory, fetchSeatings, saveRoundCounted } from '#client/api/rounds.ts'
import { createPieceWriter, fetchClassWork } from '#client/api/work.ts'
import type { ClassAccess } from '#client/api/http.ts'
import { uploadCachedResults } from '#client/model/grading/term-cache.ts'
import { loadRecordingById } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { createBackup } from '#server/store/backup/backup.ts'
import { DATA_FILE } from '#server/store/lock.ts'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { expectOk, joinAt, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { TestClock } from '../harness/clock.ts'
import { routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'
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
  let original: ClassRecord
  beforeEach(async () => {
    const folder = createDataFolder()
    original = readGradedClass(join(folder, DATA_FILE))
    server = await startTestServer({ folder, clock: new TestClock() })
    closeLater(() => server.stop())
    routeFetchTo(() => server.url)
  })

  const joinAsInstructor = ({ code, key }: ClassAccess) => joinAt(server.url, code, { role: 'instructor', secret: key })

  test('has its class list, both kinds of homework, the work and the grades', async () => {
    expect(await unwrap(fetchClassWork(graded))).toMatchObject(stored.work)
  })

  test('has its past lessons', async () => {
    const rounds = stored.history.rounds.map(round => ({
      ...round,
      clusters: round.clusters.map(({ id, name }) => ({ id, name })),
      isOutdated: true,
    }))
    expect(await unwrap(fetchHistory(graded))).toEqual({ ...stored.history, rounds })
  })

  test('gets the results that 1.1 cached in the browser, and computes none by other rules', async () => {
    const fetchMetrics = async () => (await unwrap(fetchSeatings(graded))).rounds[0]?.clusters[0]?.metrics
    await expect.poll(fetchMetrics).toMatchObject({ result: null })
    vi.stubGlobal('localStorage', { getItem: () => browsers.instructor.localStorage['netsplit-term-PVESKT'] })
    await uploadCachedResults(graded)
    expect(await fetchMetrics()).toEqual(stored.metrics)
  })

  test.each([
    ['an open class', graded, ['bet', 'prediction', 'bookmark', ...PLANNED_FAULTS]],
    ['a closed class', closed, ['clock-strobe']],
  ])('shows the round of %s as it was played', async (_title, access, contents) => {
    const { id } = (await unwrap(fetchHistory(access))).rounds[0]!.clusters[0]!
    const states: LoadState[] = []
    await loadRecordingById(id, state => states.push(state), new AbortController().signal)
    const loaded = states.at(-1)
    assert(loaded?.state === 'ready', 'the replay opens')
    const { replayed } = loaded.round
    const kinds = inputsOf(replayed.recording).map(input => (input.kind === 'fault' ? input.type : input.kind))
    expect(kinds).toEqual(expect.arrayContaining(contents))
    expect(replayed).toMatchObject({ digestOk: true, closed: true, damage: null })
  })

  test('has its survey answers in a backup after the class was saved again', async () => {
    await expectOk((await joinAsInstructor(graded)).command({ kind: 'session', plan: null }))
    await unwrap(saveRoundCounted(graded, 1, false))
    const file = join(temporaryFolder(), 'backup')
    await createBackup({ folder: server.folder }, file)
    expect(original.survey).toHaveProperty('after.receipts.length', 5)
    expect(readGradedClass(file)).toMatchObject({ uncountedRounds: [1], survey: original.survey })
  })

  test('closes its long round at L0, and can play the next', async () => {
    const page = await joinAsInstructor(playing)
    await until('the round to be closed', () => page.lobby.loadState === 'unreadable')
    await expectOk(page.command({ kind: 'brief' }))
    await expectOk(page.command({ kind: 'start', chaos: true }))
    await until('the next round', () => page.lobby.phase === 'round')
    expect(page.lobby).toMatchObject({ missionId: 'election', roundNumber: 2 })
  })

  test('plays the next round of its lesson in progress', async () => {
    const page = await joinAsInstructor(graded)
    await expectOk(page.command({ kind: 'session-go', step: 1, cue: 0 }))
    await expectOk(page.command({ kind: 'start', chaos: true }))
    await until('the round', () => page.lobby.phase === 'round')
    expect(page.lobby).toMatchObject({ missionId: 'election', roundNumber: 2 })
  })

  test('refuses a homework code that was made before the update, and changes no work', async () => {
    const ben = { ...graded, key: stored.studentKeys.Ben }
    const item = roundItemOf((await unwrap(fetchOwnWork(ben))).exercises[0]!)
    const response = await createPieceWriter(ben, item, 0).submit(browsers.student.homeworkCode)
    expect(response).toMatchObject({ reason: textOf({ code: 'round-outdated' }) })
    expect(await unwrap(fetchClassWork(graded))).toMatchObject(stored.work)
  })

  test('starts a lesson from a file of 1.1', async () => {
    const parsed = parseLessonPlan(browsers.instructor.lessonFile)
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
