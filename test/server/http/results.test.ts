import { beforeEach, describe, expect, test, vi } from 'vitest'
import { studentIdOf } from '#server/infra/secrets.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { Store } from '#server/store/types.ts'
import type { SeatedRounds } from '#shared/wire/rounds.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { expectOk, joinAt, openClassAt, startTestServer } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { TestClock } from '../harness/clock.ts'
import { fetchRecordingInfo, httpRequest, playedClass } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'
import version1 from '../store/version-1.0/class.json' with { type: 'json' }

const cached = Object.values(version1.browserCache.metrics)[0]!
const clock = new TestClock()
let store: Store
let server: TestServer

beforeEach(async () => {
  store = { ...memoryStore(), async close() {} }
  server = await startTestServer({ store, clock })
  closeLater(() => server.stop())
})

/** Plays a round with two students. `save` replaces the write of its result. */
async function playRound(save?: Store['saveResult']) {
  if (save !== undefined) vi.spyOn(store, 'saveResult').mockImplementationOnce(save)
  const played = await playedClass(server.url, 2, async instructor => {
    await clock.advance(500)
    await expectOk(instructor.command({ kind: 'pause' }))
  })
  const { code, secret } = played.opened
  const request = <T>(path: string, method = 'GET', body?: unknown, keys = [secret]) =>
    httpRequest<T>(server.url, `/api/classes/${code}/${path}`, { method, body, keys })
  return {
    ...played,
    request,
    fetchCluster: async () => (await request<SeatedRounds>('seatings')).body.rounds[0]!.clusters[0]!,
    upload: (body: unknown, keys?: string[]) => request(`results/${played.recordings[0]}`, 'PUT', body, keys),
  }
}

describe('the results of a round', () => {
  test('follow a student who is merged, and outlast one who is removed', async () => {
    const { opened, tokens, request, fetchCluster } = await playRound()
    const { metrics } = await fetchCluster()
    const [from, removed] = tokens.map(studentIdOf)
    const { student: into } = await (
      await joinAt(server.url, opened.code, { role: 'student', name: 'Lia' })
    ).first('welcome')
    await request('work/students/merge', 'POST', { merges: [{ from, into }] })
    expect((await request('work/students', 'DELETE', { students: [removed] })).status).toBe(200)
    const after = await fetchCluster()
    expect([after.seats[0], after.metrics, metrics?.seats[0]?.played]).toEqual([into, metrics, 100])
  })

  test("hold each student's answers, which the term's table does not download", async () => {
    const { recordings, fetchCluster } = await playRound()
    const { metrics } = await fetchCluster()
    expect(JSON.parse((await store.readResult(recordings[0]!))!)).toHaveProperty('seats.0.answers.list', [])
    expect(metrics?.seats[0]).toHaveProperty('moves')
    expect(metrics?.seats[0]).not.toHaveProperty('answers')
  })

  test('give a stored score of version 2.0 to the instructor, and to its student alone', async () => {
    const scores = [75, 100].map(percent => ({ moves: { right: 6, wrong: 2, late: 0 }, percent, stars: 1 }))
    const seats = scores.map((score, seat) => ({ node: 'AB'[seat], played: 100, ...score }))
    const body = JSON.stringify({ ...cached, seats })
    const { recordings, opened, tokens, fetchCluster } = await playRound(row =>
      store.saveResult({ ...row, body }, true),
    )
    await fetchCluster()
    const scoresFor = async (...keys: string[]) =>
      (await fetchRecordingInfo(server.url, recordings[0]!, ...keys)).body.seats.map(({ score }) => score)
    const [first, second] = scores.map(score => ({ ...score, shortfall: null }))
    expect(await scoresFor(opened.secret)).toEqual([first, second, undefined])
    expect(await scoresFor(tokens[1]!)).toEqual([undefined, second, undefined])
    expect(await scoresFor()).toEqual([undefined, undefined, undefined])
  })

  test.each(['a failed write', 'a restart', 'a request'])('are filled in after %s', { tags: 'slow' }, async event => {
    let lost: unknown
    const { opened, fetchCluster } = await playRound(async row => {
      lost = row
      if (event === 'a failed write') throw storeErrors.overloaded()
    })
    if (event === 'a request') await fetchCluster()
    if (event === 'a restart') {
      await server.stop()
      server = await startTestServer({ store, clock })
    }
    await expect.poll(() => store.listResults(opened.code)).toHaveLength(1)
    expect(await store.listResults(opened.code)).toEqual([lost])
  })
})

describe('an uploaded result', () => {
  const playUnscoredRound = () => playRound(row => store.saveResult({ ...row, body: 'null' }, false))

  test('replaces an unscored one, without its unknown fields', async () => {
    const { upload, fetchCluster } = await playUnscoredRound()
    expect((await upload({ ...cached, name: 'Ana' })).body).toEqual({ isStored: true })
    expect((await fetchCluster()).metrics).toEqual(cached)
  })

  test('does not replace one that the server computed', async () => {
    const { upload, fetchCluster } = await playRound()
    const before = await fetchCluster()
    expect((await upload(cached)).body).toEqual({ isStored: false })
    expect(await fetchCluster()).toEqual(before)
  })

  test("needs the key of an instructor of the recording's class", async () => {
    const { upload, fetchCluster, tokens, projector, recordings } = await playUnscoredRound()
    const other = await openClassAt(server.url)
    for (const keys of [[], tokens, [projector], [other.secret]]) expect((await upload(cached, keys)).status).toBe(403)
    const request = { method: 'PUT', body: cached, keys: [other.secret] }
    const { status } = await httpRequest(server.url, `/api/classes/${other.code}/results/${recordings[0]}`, request)
    expect([status, (await fetchCluster()).metrics]).toEqual([404, null])
  })

  test('is refused if it is unscored, out of range, of other seats or too large', async () => {
    const { upload, fetchCluster } = await playUnscoredRound()
    for (const [change, status] of [
      [{ result: null }, 400],
      [{ seats: cached.seats.map(seat => ({ ...seat, percent: 101 })) }, 400],
      [{ seats: cached.seats.slice(1) }, 400],
      [{ padding: 'x'.repeat(5_000) }, 413],
    ] as const)
      expect((await upload({ ...cached, ...change })).status).toBe(status)
    expect((await fetchCluster()).metrics).toBeNull()
  })
})
