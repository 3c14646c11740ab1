import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hashSecret, studentIdOf } from '#server/infra/secrets.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { expectOk, joinAt, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer, TestPage } from '../harness/classroom.ts'
import { fetchAllRecordingRoutes, httpRequest, playedClass } from '../harness/played-class.ts'
import type { HttpResult, PlayedClass } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

/** Tests the routes that list a class's earlier rounds, during and after the class. */

const store = memoryStore()
let server: TestServer
let mainClass: PlayedClass
let otherClass: PlayedClass
/** The token of a student who joined after the first round. */
let lateToken = ''
beforeAll(async () => {
  server = await startTestServer({ store, gracePeriodMs: 100 })
  mainClass = await playedClass(server.url, 4)
  otherClass = await playedClass(server.url, 1)
  lateToken = (
    await (await joinAt(server.url, mainClass.opened.code, { role: 'student', name: 'Late Lia' })).first('welcome')
  ).token
  await playNextRound(mainClass.instructor)
})
afterAll(async () => {
  await server.stop()
})

async function playNextRound(instructor: TestPage): Promise<void> {
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: false }))
  await expectOk(instructor.command({ kind: 'end' }))
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
}

const rounds = (code: string, ...keys: string[]): Promise<HttpResult<PlayedRounds>> =>
  httpRequest(server.url, `/api/classes/${code}/recordings`, { keys })
/** Formats each round of a response as `round: clusters`. */
const roundLabels = ({ body }: HttpResult<PlayedRounds>): string[] =>
  body.rounds.map(({ round, clusters }) => `${round}: ${clusters.map(({ name }) => name).join(' ')}`)

describe('the rounds of a class', () => {
  test('lists all clusters of all rounds for both instructor ranks, newest first', async () => {
    for (const key of [mainClass.opened.secret, mainClass.co, `${mainClass.opened.code}.${mainClass.opened.secret}`]) {
      const response = await rounds(mainClass.opened.code, key)
      expect(roundLabels(response)).toEqual(['2: Heron Plover', '1: Heron Plover'])
      expect(response.body.rounds[1]).toEqual({
        round: 1,
        mission: 'election',
        startedAtMs: expect.any(Number),
        clusters: mainClass.recordings.map((id, index) => ({
          id,
          name: ['Heron', 'Plover'][index],
        })),
      })
      for (const { id } of response.body.rounds.flatMap(({ clusters }) => clusters))
        expect((await httpRequest(server.url, `/api/recordings/${id}`)).status).toBe(200)
    }
  })

  test('lists only the clusters in which a student had a seat', async () => {
    const first = await rounds(mainClass.opened.code, mainClass.tokens[0]!)
    const second = await rounds(mainClass.opened.code, mainClass.tokens[1]!)
    expect([roundLabels(first), roundLabels(second)]).toEqual([
      ['2: Heron', '1: Heron'],
      ['2: Plover', '1: Plover'],
    ])
    expect(first.text).not.toContain(mainClass.recordings[1])
    expect(roundLabels(await rounds(mainClass.opened.code, lateToken))).toEqual(['2: Heron'])
    for (const hidden of [...mainClass.tokens, ...mainClass.tokens.map(hashSecret), mainClass.opened.secret, 'Student'])
      expect(first.text + second.text).not.toContain(hidden)
  })

  test('lists seatings only for instructors, oldest first', async () => {
    const seatings = (...keys: string[]): Promise<HttpResult<SeatedRounds>> =>
      httpRequest(server.url, `/api/classes/${mainClass.opened.code}/seatings`, { keys })
    const [a, b, c, d] = mainClass.tokens.map(studentIdOf)
    const { rounds: all } = (await seatings(mainClass.co)).body
    expect(all.map(({ round }) => round)).toEqual([1, 2])
    expect(all[0]?.clusters.map(({ id, seats }) => [id, seats])).toEqual([
      [mainClass.recordings[0], [a, c, null]],
      [mainClass.recordings[1], [b, d, null]],
    ])
    expect(all[1]?.clusters[0]?.seats).toContain(studentIdOf(lateToken))
    for (const keys of [[], [mainClass.tokens[0]!], [otherClass.opened.secret]]) {
      const { status, text } = await seatings(...keys)
      expect([status, text.includes(mainClass.recordings[0]!)]).toEqual([JOIN_ERROR_CODES.badSecret, false])
    }
  })

  test("refuses a missing key, the projector key, a hash, another class's key and a recording id", async () => {
    const { code } = mainClass.opened
    for (const keys of [
      [],
      [mainClass.projector],
      [hashSecret(mainClass.opened.secret)],
      [`${otherClass.opened.code}.${otherClass.opened.secret}`],
      [otherClass.tokens[0]!],
      [mainClass.recordings[0]!],
      [`${otherClass.opened.code}.${mainClass.opened.secret}`],
    ]) {
      const refused = await rounds(code, ...keys)
      expect([keys, refused.status, refused.body]).toEqual([
        keys,
        403,
        { code: 403, error: textOf({ code: 'members-only' }), reason: { code: 'members-only' } },
      ])
    }
    expect([(await rounds('ZZZZZZ', mainClass.opened.secret)).status, (await rounds('nonsense')).status]).toEqual([
      404, 404,
    ])
  })

  test('omits a round until it has ended', async () => {
    await expectOk(otherClass.instructor.command({ kind: 'brief' }))
    await expectOk(otherClass.instructor.command({ kind: 'start', chaos: false }))
    for (const key of [otherClass.opened.secret, otherClass.tokens[0]!])
      expect(roundLabels(await rounds(otherClass.opened.code, key))).toEqual(['1: Heron'])
    await expectOk(otherClass.instructor.command({ kind: 'end' }))
    await until('the debrief', () => otherClass.instructor.lobby.phase === 'debrief')
    for (const key of [otherClass.opened.secret, otherClass.tokens[0]!])
      expect(roundLabels(await rounds(otherClass.opened.code, key))).toEqual(['2: Heron', '1: Heron'])
  })

  test('still works for a closed class, and only for the instructor once names are erased', async () => {
    const { code, secret } = otherClass.opened
    await expectOk(otherClass.instructor.command({ kind: 'close' }))
    await until('the line to end', () => otherClass.instructor.closed !== null)
    for (const key of [secret, otherClass.tokens[0]!])
      expect(roundLabels(await rounds(code, key))).toEqual(['2: Heron', '1: Heron'])
    await store.updateBody(code, (await store.acquire(code)).ownerEpoch, {})
    expect(roundLabels(await rounds(code, secret))).toEqual(['2: Heron', '1: Heron'])
    expect((await rounds(code, otherClass.tokens[0]!)).status).toBe(403)
  })

  // Must be the last test, because it blocks this network.
  test('counts wrong keys and codes as failed attempts, but always accepts a valid key', async () => {
    const { code } = mainClass.opened
    for (let n = 0; n < 40; n++) await rounds(code, `guess${n}`)
    for (let n = 0; n < 40; n++) await rounds('ZZZZZZ')
    expect([
      (await rounds(code, 'guess')).status,
      (await rounds(code)).status,
      (await rounds('ZZZZZZ')).status,
      (await fetch(`${server.url}/api/classes/ZZZZZZ`)).status,
    ]).toEqual([429, 429, 429, 429])
    expect([
      (await rounds(code, mainClass.opened.secret)).status,
      (await rounds(code, mainClass.tokens[0]!)).status,
    ]).toEqual([200, 200])
    expect(await fetchAllRecordingRoutes(server.url, mainClass.recordings[0]!, mainClass.opened.secret)).toContain(
      'Student 1',
    )
  })
})
