import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { recordOf } from '#server/class/record-store.ts'
import { DAY_MS } from '#server/ownership/wall-clock.ts'
import type { Store } from '#server/store/types.ts'
import { ABANDONED_AFTER_MS } from '#shared/lesson/plans/clock.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import type { CreatedClass, ProjectorView } from '#shared/wire/messages.ts'
import type { ClassHistory, PlayedRounds } from '#shared/wire/rounds.ts'
import { createTestClass, expectOk, joinAt, startTestServer, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { pausedLesson, startGuidedRound } from '../harness/lesson.ts'
import { httpRequest, playedClass } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

describe('the end of a lesson', () => {
  let store: Store
  let server: TestServer
  let aheadMs: number
  const start = async (): Promise<void> => {
    server = await startTestServer({ store, wallMs: () => Date.now() + aheadMs })
  }
  const get = <Body>(path: string, key: string) => httpRequest<Body>(server.url, `/api/${path}`, { keys: [key] })
  const historyOf = async ({ code, secret }: CreatedClass) =>
    (await get<ClassHistory>(`classes/${code}/history`, secret)).body
  const projected = async ({ code, secret }: CreatedClass) =>
    (await get<ProjectorView>(`projector/${code}`, secret)).body
  /** With `isUpgrade`, removes the fields that the previous version did not store. */
  async function restartNextDay({ code }: CreatedClass, isUpgrade = false): Promise<void> {
    await server.stop()
    if (isUpgrade) {
      const record = recordOf((await store.readClass(code))!)!
      for (const field of ['commandedAtMs', 'summaries', 'lessons'] as const) delete record[field]
      delete record.session?.earlierRounds
      await store.updateBody(code, (await store.acquire(code)).ownerEpoch, record)
    }
    aheadMs += DAY_MS
    await start()
  }
  const ELECTION = {
    lessons: [{ missionId: 'election', earlierRounds: 0, roundCount: 1 }],
    rounds: [{ round: 1, summary: { unsafeClusters: [1] } }],
  }

  beforeEach(() => {
    store = { ...memoryStore(), async close() {} }
    aheadMs = 0
    return start()
  })
  afterEach(() => server.stop())

  test('returns everybody to the lobby, and leaves a history that only instructors can read', async () => {
    const { opened, instructor, students } = await pausedLesson(server.url)
    await expectOk(instructor.command({ kind: 'end' }))
    await instructor.first('recordings')
    await expectOk(instructor.command({ kind: 'session', plan: null }))
    await until('the lobby', () => students[0]?.lobby.isBetweenLessons)
    expect(await projected(opened)).toMatchObject({ phase: 'lobby', activeSlide: null })
    expect(await historyOf(opened)).toMatchObject(ELECTION)
    const { token } = await students[0]!.first('welcome')
    expect((await get(`classes/${opened.code}/history`, token)).body.reason).toEqual({ code: 'instructor-only' })
    expect((await get<PlayedRounds>(`classes/${opened.code}/recordings`, token)).body.rounds).toHaveLength(1)
  })

  test('comes by itself on an open page, counted from the last command', async () => {
    const { opened, instructor } = await pausedLesson(server.url)
    aheadMs += 0.75 * ABANDONED_AFTER_MS
    await expectOk(instructor.command({ kind: 'speed', speed: 2 }))
    aheadMs += 0.75 * ABANDONED_AFTER_MS
    expect((await projected(opened)).phase).toBe('round')
    aheadMs += 0.25 * ABANDONED_AFTER_MS
    await expect
      .poll(() => {
        instructor.room.send('ping', { n: 1 })
        return instructor.lobby.isBetweenLessons
      })
      .toBe(true)
  })

  test.each([false, true])('keeps the results of a paused round across a restart (upgrade: %s)', async isUpgrade => {
    const { opened } = await pausedLesson(server.url)
    await restartNextDay(opened, isUpgrade)
    await expect.poll(async () => (await projected(opened)).phase).toBe('lobby')
    expect(await historyOf(opened)).toMatchObject(ELECTION)
  })

  test('also ends a single round of the previous version, whose summary stays after the next lesson', async () => {
    const { opened } = await playedClass(server.url, 1)
    const summary = { round: 1, missionId: 'election', unsafeClusters: [] }
    await restartNextDay(opened, true)
    const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await until('the home', () => instructor.lobby.isBetweenLessons)
    await expectOk(instructor.command({ kind: 'session', plan: firstLesson }))
    await startGuidedRound(instructor, firstLesson)
    await expectOk(instructor.command({ kind: 'end' }))
    await instructor.first('recordings', ({ round }) => round === 2)
    expect(await historyOf(opened)).toMatchObject({
      lessons: [{ ready: 'first', earlierRounds: 1, roundCount: 1 }],
      rounds: [{ summary }, { summary: { round: 2 } }],
    })
  })

  test('reaches the instructor if it is the first change after a restart', async () => {
    const { opened, instructor } = await createTestClass(server.url, 0)
    await expectOk(instructor.command({ kind: 'session', plan: firstLesson }))
    await server.stop()
    await start()
    const returned = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await returned.first('session', ({ running }) => running !== null)
    await expectOk(returned.command({ kind: 'session', plan: null }))
    await expect.poll(() => returned.all('session').at(-1)?.running).toBeNull()
  })

  test('leaves no trace of a false start', async () => {
    const { opened, instructor } = await createTestClass(server.url, 0)
    await expectOk(instructor.command({ kind: 'session', plan: firstLesson }))
    await expectOk(instructor.command({ kind: 'session', plan: null }))
    expect(await historyOf(opened)).toEqual({ lessons: [], rounds: [] })
  })

  test('leaves the class open for next week, unlike a single round', async () => {
    const { opened } = await pausedLesson(server.url)
    const single = await playedClass(server.url, 1)
    for (let day = 0; day < 4; day++) await restartNextDay(opened)
    await expect.poll(async () => (await store.readClass(single.opened.code))?.open).toBe(false)
    expect((await store.readClass(opened.code))?.open).toBe(true)
  })
})
