import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hashSecret, studentIdOf } from '#server/infra/secrets.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { done, joinAt, serve, until } from '../harness/classroom.ts'
import type { Served, TestPage } from '../harness/classroom.ts'
import { allAnswers, httpRequest, playedClass } from '../harness/shared-class.ts'
import type { Answered, Played } from '../harness/shared-class.ts'
import { memoryStore } from '../store/memory.ts'

/** Tests the routes that list a class's earlier rounds, during and after the class. */

const store = memoryStore()
let served: Served
let one: Played
let other: Played
/** The token of a student who joined after the first round. */
let late = ''
beforeAll(async () => {
  served = await serve({ store, gracePeriodMs: 100 })
  one = await playedClass(served.url, 4)
  other = await playedClass(served.url, 1)
  late = (await (await joinAt(served.url, one.opened.code, { role: 'student', name: 'Late Lia' })).first('welcome'))
    .token
  await another(one.instructor)
})
afterAll(async () => {
  await served.stop()
})

async function another(instructor: TestPage): Promise<void> {
  await done(instructor.command({ kind: 'brief' }))
  await done(instructor.command({ kind: 'start', chaos: false }))
  await done(instructor.command({ kind: 'end' }))
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
}

const rounds = (code: string, ...keys: string[]): Promise<Answered<PlayedRounds>> =>
  httpRequest(served.url, `/api/classes/${code}/recordings`, { keys })
/** Formats each round of a response as `round: clusters`. */
const roundLabels = ({ body }: Answered<PlayedRounds>): string[] =>
  body.rounds.map(({ round, clusters }) => `${round}: ${clusters.map(({ name }) => name).join(' ')}`)

describe('the rounds of a class', () => {
  test('lists all clusters of all rounds for both instructor ranks, newest first', async () => {
    for (const key of [one.opened.secret, one.co, `${one.opened.code}.${one.opened.secret}`]) {
      const found = await rounds(one.opened.code, key)
      expect(roundLabels(found)).toEqual(['2: Heron Plover', '1: Heron Plover'])
      expect(found.body.rounds[1]).toEqual({
        round: 1,
        mission: 'election',
        clusters: one.recordings.map((id, at) => ({ id, name: ['Heron', 'Plover'][at] })),
      })
      for (const { id } of found.body.rounds.flatMap(({ clusters }) => clusters))
        expect((await httpRequest(served.url, `/api/recordings/${id}`)).status).toBe(200)
    }
  })

  test('lists only the clusters in which a student had a seat', async () => {
    const first = await rounds(one.opened.code, one.tokens[0]!)
    const second = await rounds(one.opened.code, one.tokens[1]!)
    expect([roundLabels(first), roundLabels(second)]).toEqual([
      ['2: Heron', '1: Heron'],
      ['2: Plover', '1: Plover'],
    ])
    expect(first.text).not.toContain(one.recordings[1])
    expect(roundLabels(await rounds(one.opened.code, late))).toEqual(['2: Heron'])
    for (const hidden of [...one.tokens, ...one.tokens.map(hashSecret), one.opened.secret, 'Student'])
      expect(first.text + second.text).not.toContain(hidden)
  })

  test('lists seatings only for instructors, oldest first', async () => {
    const seatings = (...keys: string[]): Promise<Answered<SeatedRounds>> =>
      httpRequest(served.url, `/api/classes/${one.opened.code}/seatings`, { keys })
    const [a, b, c, d] = one.tokens.map(studentIdOf)
    const { rounds: all } = (await seatings(one.co)).body
    expect(all.map(({ round }) => round)).toEqual([1, 2])
    expect(all[0]?.clusters.map(({ id, seats }) => [id, seats])).toEqual([
      [one.recordings[0], [a, c, null]],
      [one.recordings[1], [b, d, null]],
    ])
    expect(all[1]?.clusters[0]?.seats).toContain(studentIdOf(late))
    for (const keys of [[], [one.tokens[0]!], [other.opened.secret]]) {
      const { status, text } = await seatings(...keys)
      expect([status, text.includes(one.recordings[0]!)]).toEqual([JOIN_ERROR_CODES.badSecret, false])
    }
  })

  test("refuses a missing key, the projector key, a hash, another class's key and a recording id", async () => {
    const { code } = one.opened
    for (const keys of [
      [],
      [one.projector],
      [hashSecret(one.opened.secret)],
      [`${other.opened.code}.${other.opened.secret}`],
      [other.tokens[0]!],
      [one.recordings[0]!],
      [`${other.opened.code}.${one.opened.secret}`],
    ]) {
      const refused = await rounds(code, ...keys)
      expect([keys, refused.status, refused.body]).toEqual([
        keys,
        403,
        { code: 403, error: 'Only who belongs to a class is told what it played.' },
      ])
    }
    expect([(await rounds('ZZZZZZ', one.opened.secret)).status, (await rounds('nonsense')).status]).toEqual([404, 404])
  })

  test('omits a round until it has ended', async () => {
    await done(other.instructor.command({ kind: 'brief' }))
    await done(other.instructor.command({ kind: 'start', chaos: false }))
    for (const key of [other.opened.secret, other.tokens[0]!])
      expect(roundLabels(await rounds(other.opened.code, key))).toEqual(['1: Heron'])
    await done(other.instructor.command({ kind: 'end' }))
    await until('the debrief', () => other.instructor.lobby.phase === 'debrief')
    for (const key of [other.opened.secret, other.tokens[0]!])
      expect(roundLabels(await rounds(other.opened.code, key))).toEqual(['2: Heron', '1: Heron'])
  })

  test('still works for a closed class, and only for the instructor once names are erased', async () => {
    const { code, secret } = other.opened
    await done(other.instructor.command({ kind: 'close' }))
    await until('the line to end', () => other.instructor.closed !== null)
    for (const key of [secret, other.tokens[0]!])
      expect(roundLabels(await rounds(code, key))).toEqual(['2: Heron', '1: Heron'])
    await store.updateBody(code, (await store.claim(code)).ownerEpoch, {})
    expect(roundLabels(await rounds(code, secret))).toEqual(['2: Heron', '1: Heron'])
    expect((await rounds(code, other.tokens[0]!)).status).toBe(403)
  })

  // Must be the last test, because it blocks this network.
  test('counts wrong keys and codes as failed attempts, but always accepts a valid key', async () => {
    const { code } = one.opened
    for (let n = 0; n < 40; n++) await rounds(code, `guess${n}`)
    for (let n = 0; n < 40; n++) await rounds('ZZZZZZ')
    expect([
      (await rounds(code, 'guess')).status,
      (await rounds(code)).status,
      (await rounds('ZZZZZZ')).status,
      (await fetch(`${served.url}/api/classes/ZZZZZZ`)).status,
    ]).toEqual([429, 429, 429, 429])
    expect([(await rounds(code, one.opened.secret)).status, (await rounds(code, one.tokens[0]!)).status]).toEqual([
      200, 200,
    ])
    expect(await allAnswers(served.url, one.recordings[0]!, one.opened.secret)).toContain('Student 1')
  })
})
