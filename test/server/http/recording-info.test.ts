import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { aboutFor } from '#server/http/recording-info.ts'
import { hashOf } from '#server/infra/secrets.ts'
import type { Header } from '#shared/recording/format.ts'
import { newClass } from '#shared/classroom/class-record.ts'
import { KEYS_SHOWN_MAX } from '#shared/wire/share.ts'
import { classOf, done, factsOf, joinAt, serve, startRound, until } from '../harness/classroom.ts'
import type { Served } from '../harness/classroom.ts'
import { about, allAnswers, ask, namesIn, playedClass } from '../harness/shared-class.ts'
import type { Played } from '../harness/shared-class.ts'
import { memoryStore } from '../store/memory.ts'

const store = memoryStore()
let served: Served
let one: Played
let other: Played
beforeAll(async () => {
  served = await serve({ store, dropMs: 100 })
  one = await playedClass(served.url, 4)
  other = await playedClass(served.url, 1)
})
afterAll(async () => {
  await served.stop()
})

test('clusters of one seed are told apart from others, and a seat that is in no record has no name', async () => {
  const stored = { ...(await store.readRecording(one.recordings[0]!))!, playedSeats: new Set([0, 1, 2]) }
  const header = stored.header as Header
  const sibling = (recordingId: string, cluster: number, seed: number) => ({
    ...stored,
    recordingId,
    cluster,
    header: { ...header, cluster: recordingId, seed },
  })
  const round = [stored, sibling('same', 1, header.seed), sibling('other', 2, header.seed + 1)]
  const told = aboutFor({ stored, record: newClass('A class'), round }, { role: 'instructor', rank: 'host' })
  expect(told.clusters).toEqual([
    { id: stored.recordingId, name: 'Heron', sameSeed: true },
    { id: 'same', name: 'same', sameSeed: true },
    { id: 'other', name: 'other', sameSeed: false },
  ])
  expect(told.seats).toEqual(['A', 'B', 'C'].map(node => ({ node, name: null, own: false })))
})

describe('what is told of a recording', () => {
  test('an instructor and a co-instructor see all names, bots without one, and every cluster of the round', async () => {
    for (const key of [one.opened.secret, one.co]) {
      for (const [cluster, names] of [
        ['Student 1', 'Student 3', null],
        ['Student 2', 'Student 4', null],
      ].entries()) {
        const told = await about(served.url, one.recordings[cluster]!, key)
        expect(told.body).toEqual({
          viewer: 'instructor',
          classCode: one.opened.code,
          seats: names.map((name, seat) => ({ node: 'ABC'[seat], name, own: false })),
          clusters: one.recordings.map((id, index) => ({
            id,
            name: ['Heron', 'Plover'][index],
            sameSeed: index === cluster,
          })),
        })
      }
    }
  })

  test('a student is told their own name alone, and of no other cluster', async () => {
    const told = await about(served.url, one.recordings[0]!, one.tokens[2]!)
    expect(told.body).toEqual({
      viewer: 'student',
      clusters: [{ id: one.recordings[0], name: 'Heron', sameSeed: true }],
      seats: [
        { node: 'A', name: null, own: false },
        { node: 'B', name: 'Student 3', own: true },
        { node: 'C', name: null, own: false },
      ],
    })
    // Of another cluster's recording, which a classmate passed on: that they are of the class, and nobody's name.
    const elsewhere = await about(served.url, one.recordings[1]!, one.tokens[2]!)
    expect([elsewhere.body.viewer, ...elsewhere.body.seats.map(({ name, own }) => name ?? own)]).toEqual([
      'student',
      false,
      false,
      false,
    ])
  })

  test("nobody's key, the wall's, a hash from a stolen disk, and keys of another class open no name", async () => {
    const noKeys = [
      [],
      [one.wall],
      [hashOf(one.opened.secret)],
      [hashOf(one.tokens[0]!)],
      [one.tokens[0]!.split('.')[0]!],
      [one.opened.code],
      [`${other.opened.code}.${other.opened.secret}`],
      [other.opened.secret],
      [other.tokens[0]!],
      ['__proto__'],
      [`${other.opened.code}.${one.opened.secret}`],
    ]
    for (const keys of noKeys) {
      const told = await about(served.url, one.recordings[0]!, ...keys)
      expect({
        keys,
        status: told.status,
        viewer: told.body.viewer,
        names: namesIn(told),
        clusters: told.body.clusters.length,
      }).toEqual({ keys, status: 200, viewer: 'anyone', names: [null, null, null], clusters: 1 })
    }
    const basic = await fetch(`${served.url}/api/recordings/${one.recordings[0]}/about`, {
      headers: { authorization: `Basic ${one.opened.secret}` },
    })
    expect(await basic.json()).toMatchObject({ viewer: 'anyone' })
  })

  test('of several keys the strongest counts, with or without their class, and too many are refused', async () => {
    const foreign = `${other.opened.code}.${other.opened.secret}`
    const seat = `${one.opened.code}.${one.tokens[0]!}`
    const host = `${one.opened.code}.${one.opened.secret}`
    expect((await about(served.url, one.recordings[0]!, foreign, seat)).body.viewer).toBe('student')
    expect((await about(served.url, one.recordings[0]!, foreign, host, seat)).body.viewer).toBe('instructor')
    expect((await about(served.url, one.recordings[0]!, one.tokens[0]!, one.co)).body.viewer).toBe('instructor')
    const refused = await about(
      served.url,
      one.recordings[0]!,
      ...Array.from({ length: KEYS_SHOWN_MAX + 1 }, () => foreign),
    )
    expect([refused.status, refused.body.error]).toEqual([
      400,
      `Show at most ${KEYS_SHOWN_MAX} keys, with commas between them.`,
    ])
    for (const bad of [['a', '', 'b'], ['x'.repeat(201)]])
      expect((await about(served.url, one.recordings[0]!, ...bad)).status).toBe(400)
  })

  test("no answer to a student or a stranger holds an id, a token, a hash or a name of somebody else, nor another cluster's recording", async () => {
    const ids = one.tokens.map(token => token.split('.')[0]!)
    const secrets = [
      one.opened.code,
      one.opened.secret,
      one.co,
      one.wall,
      hashOf(one.opened.secret),
      hashOf(one.co),
      one.recordings[1]!,
      ...one.tokens,
      ...one.tokens.map(hashOf),
      ...ids,
    ]
    const names = ['Student 1', 'Student 2', 'Student 3', 'Student 4']
    const toStranger = await allAnswers(served.url, one.recordings[0]!)
    const toStudent = await allAnswers(served.url, one.recordings[0]!, one.tokens[0]!)
    for (const hidden of [...secrets, ...names]) expect(toStranger).not.toContain(hidden)
    for (const hidden of [...secrets, ...names.slice(1)]) expect(toStudent).not.toContain(hidden)
    expect(toStudent).toContain('Student 1')
    // The instructor is shown names, recordings and which class it is, and none of its keys.
    const toInstructor = await allAnswers(served.url, one.recordings[0]!, one.co)
    for (const hidden of secrets.filter(text => text !== one.recordings[1] && text !== one.opened.code))
      expect(toInstructor).not.toContain(hidden)
  })

  test('while its round is played nobody is told anything, whoever they are', async () => {
    const { opened, host, students } = await classOf(served.url, 1)
    const { token } = await students[0]!.first('welcome')
    await startRound(host, 3)
    const rows = await store.listRecordings(opened.code)
    for (const keys of [[], [opened.secret], [token]]) {
      const told = await about(served.url, rows[0]!.recordingId, ...keys)
      expect([told.status, told.text]).toEqual([
        409,
        JSON.stringify({ code: 409, error: 'This round is still being played.' }),
      ])
      expect((await ask(served.url, `/api/recordings/${rows[0]!.recordingId}/facts`, { keys })).status).toBe(409)
    }
    await done(host.command({ kind: 'end' }))
    await until('the debrief', () => host.lobby.phase === 'debrief')
    expect((await about(served.url, rows[0]!.recordingId, opened.secret)).status).toBe(200)
  })

  test('the last student of a seat has it, and who was removed has no name and no key', async () => {
    let late = ''
    const played = await playedClass(served.url, 3, async (host, students) => {
      const studentOf = async (n: number): Promise<string> => (await students[n]!.first('welcome')).student
      await done(host.command({ kind: 'remove', student: await studentOf(2) }))
      const playedBy = async (who: string): Promise<true> =>
        until(`the ${who} at C`, () =>
          factsOf(host, 0).some(fact => fact.kind === 'seat-changed' && fact.node === 'C' && fact.playedBy === who),
        )
      await playedBy('bot')
      late = (await (await joinAt(served.url, host.lobby.code, { role: 'student', name: 'Late Lia' })).first('welcome'))
        .token
      await playedBy('student')
      await done(host.command({ kind: 'remove', student: await studentOf(1) }))
    })
    const [id] = played.recordings
    expect(namesIn(await about(served.url, id!, played.opened.secret))).toEqual(['Student 1', null, 'Late Lia'])
    expect((await about(served.url, id!, late)).body.seats[2]).toEqual({ node: 'C', name: 'Late Lia', own: true })
    for (const gone of [1, 2]) expect((await about(served.url, id!, played.tokens[gone]!)).body.viewer).toBe('anyone')
  })

  test('a student whose seat a bot played from beginning to end did not play it', async () => {
    const { opened, host, students } = await classOf(served.url, 2)
    await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L0', clusterSize: 3 }))
    await done(host.command({ kind: 'brief' }))
    await students[1]!.leave()
    await until('them to be gone', () => host.lobby.here === 1)
    await done(host.command({ kind: 'start', chaos: false }))
    await done(host.command({ kind: 'end' }))
    const { recordings } = await host.first('recordings')
    expect(namesIn(await about(served.url, recordings[0]!.id, opened.secret))).toEqual(['Student 1', null, null])
  })

  test('after the class has ended its keys still open what they opened before', async () => {
    const played = await playedClass(served.url, 1)
    await done(played.host.command({ kind: 'close' }))
    await until('the line to end', () => played.host.closed !== null)
    expect(namesIn(await about(served.url, played.recordings[0]!, played.opened.secret))).toEqual([
      'Student 1',
      null,
      null,
    ])
    expect((await about(served.url, played.recordings[0]!, played.tokens[0]!)).body.seats[0]).toEqual({
      node: 'A',
      name: 'Student 1',
      own: true,
    })
    // Once the names were taken out of it, nobody has one, and a student's key proves nothing more.
    const { ownerEpoch } = await store.claim(played.opened.code)
    for (const emptied of [null, {}, 'gone']) {
      await store.updateBody(played.opened.code, ownerEpoch, emptied)
      expect((await about(served.url, played.recordings[0]!, played.opened.secret)).body).toMatchObject({
        viewer: 'instructor',
        seats: [{ name: null }, { name: null }, { name: null }],
      })
      expect((await about(served.url, played.recordings[0]!, played.tokens[0]!)).body.viewer).toBe('anyone')
    }
  })

  // The last one: this network is told to wait from here on.
  test("who guesses keys, many in one request or as another class's, is told to wait, and who has a key comes in", async () => {
    const guess = (n: number): string => `${one.opened.code}.guess${n}`
    const waiting = async (): Promise<boolean> => (await about(served.url, one.recordings[0]!, 'guess')).status === 429
    // A browser that holds keys of other classes guesses nothing, however often it asks.
    for (let n = 0; n < 80; n++)
      await about(served.url, one.recordings[0]!, `${other.opened.code}.${other.opened.secret}`, `ZZZZZZ.guess${n}`)
    expect(await waiting()).toBe(false)
    for (let n = 0; n < 3; n++)
      await about(served.url, one.recordings[0]!, ...Array.from({ length: 30 }, (_, at) => guess(n * 30 + at)))
    expect(await waiting()).toBe(true)
    expect((await ask(served.url, `/api/recordings/${one.recordings[0]}/shares`, { keys: [guess(1)] })).status).toBe(
      429,
    )
    expect((await fetch(`${served.url}/api/classes/ZZZZZZ`)).status).toBe(429)
    expect((await about(served.url, one.recordings[0]!)).body.viewer).toBe('anyone')
    expect((await about(served.url, one.recordings[0]!, one.opened.secret)).body.viewer).toBe('instructor')
    expect((await about(served.url, one.recordings[0]!, one.tokens[0]!)).body.viewer).toBe('student')
  })
})
