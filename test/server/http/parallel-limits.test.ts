import { once } from 'node:events'
import { request } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { newCode, newSecret } from '#server/infra/secrets.ts'
import type { ClassRow, Store } from '#server/store/types.ts'
import { EXERCISES_MAX } from '#shared/classroom/exercises.ts'
import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { SHARES_MAX } from '#shared/wire/share.ts'
import { joinAt, openClassAt, startTestServer } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { playedClass } from '../harness/played-class.ts'
import type { PlayedClass } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const LIMIT = 60
const REQUESTS = 100

const inner = memoryStore()
/** Makes a store call slow enough for requests to overlap. */
const slow =
  <A extends unknown[], R>(call: (...args: A) => Promise<R>) =>
  async (...args: A): Promise<R> => {
    const result = await call(...args)
    await sleep(2)
    return result
  }
/** The class whose key counts as replaced between any request's authentication and its write. */
let replacedIn: string | null = null
const withReplacedKey = (row: ClassRow | null): ClassRow | null =>
  row?.classId === replacedIn ? { ...row, instructorSecretHash: played.hash } : row
const store: Store = {
  ...inner,
  readClass: slow(async code => withReplacedKey(await inner.readClass(code))),
  createClass: slow((...args) => inner.createClass(...args)),
  listShares: slow(id => inner.listShares(id)),
}

let server: TestServer
let played: PlayedClass & { hash: string }
beforeAll(async () => {
  server = await startTestServer({ store, trustedProxies: 'loopback' })
  const playedOnce = await playedClass(server.url, 1)
  played = { ...playedOnce, hash: (await inner.readClass(playedOnce.opened.code))!.instructorSecretHash }
})
afterAll(() => server.stop())

interface Request {
  path: string
  method?: string
  key?: string
  body?: object
}

let networkCount = 0
/** Returns a function that sends requests from a new network and resolves to their status. */
function newNetwork(): (request: Request) => Promise<number> {
  const address = `198.51.100.${++networkCount}`
  return async ({ path, key, body, method = body === undefined ? 'GET' : 'POST' }) => {
    const response = await fetch(server.url + path, {
      method,
      headers: {
        'x-forwarded-for': address,
        'content-type': 'application/json',
        ...(key === undefined ? {} : { authorization: `Bearer ${key}` }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
    await response.text()
    return response.status
  }
}

/** Sends requests at once from one network, and returns how many got each status. */
async function countStatuses(next: () => Request, send = newNetwork()): Promise<Record<string, number | undefined>> {
  const statuses = await Promise.all(Array.from({ length: REQUESTS }, () => send(next())))
  return Object.fromEntries(statuses.map(status => [status, statuses.filter(other => other === status).length]))
}

const classPath = (rest = ''): string => `/api/classes/${played.opened.code}${rest}`
const recordingPath = (rest: string): string => `/api/recordings/${played.recordings[0]}${rest}`
const joinPath = (code = played.opened.code): string => `/matchmake/joinById/${code}`
const newcomer = { role: 'student', name: 'Eve' }

describe('parallel requests', { tags: 'slow' }, () => {
  test.each<[string, number, () => Request]>([
    ['codes', 404, () => ({ path: `/api/classes/${newCode()}` })],
    ['codes in joins', 404, () => ({ path: joinPath(newCode()), body: newcomer })],
    ['codes in enrolments', 404, () => ({ path: `/api/classes/${newCode()}/work/students`, body: { name: 'Eve' } })],
    ['codes of deleted classes', 404, () => ({ path: `/api/classes/${newCode()}/keeping` })],
    ['instructor keys', 403, () => ({ path: classPath('/history'), key: newSecret() })],
    ['keys in joins', 403, () => ({ path: joinPath(), body: { role: 'instructor', secret: newSecret() } })],
    ['projector keys', 403, () => ({ path: `/api/projector/${played.opened.code}`, key: newSecret() })],
    ['exercise ids', 404, () => ({ path: classPath(`/work/homework/${newCode()}`) })],
    ['recording and share ids', 404, () => ({ path: `/api/recordings/${newSecret()}` })],
  ])('get 60 guesses of %s answered', async (_what, status, guess) => {
    expect(await countStatuses(guess)).toEqual({ [status]: LIMIT, 429: REQUESTS - LIMIT })
  })

  test('with the right code all pass, even if the network has one guess left', async () => {
    const send = newNetwork()
    await Promise.all(Array.from({ length: LIMIT - 1 }, () => send({ path: `/api/classes/${newCode()}` })))
    expect(await countStatuses(() => ({ path: classPath() }), send)).toEqual({ 200: REQUESTS })
  })

  test('count wrong keys for the text of a recording, which needs none', async () => {
    const send = newNetwork()
    const key = Array.from({ length: 30 }, newSecret).join()
    for (let n = 0; n < 2; n++) expect(await send({ path: recordingPath(''), key })).toBe(200)
    expect(await send({ path: classPath() })).toBe(429)
  })

  test('open 60 classes, and refused ones do not count', async () => {
    const send = newNetwork()
    expect(await send({ path: '/api/classes', body: { title: '\u200b' } })).toBe(400)
    expect(await countStatuses(() => ({ path: '/api/classes', body: { title: 'Many' } }), send)).toEqual({
      201: LIMIT,
      429: REQUESTS - LIMIT,
    })
  })

  test('create no more exercises than the limit', async () => {
    const body = { mission: 'heartbeat', level: 'L0', nodes: 3, sheets: [], dueAtMs: 1 }
    const statuses = await countStatuses(() => ({ path: classPath('/work/homework'), key: played.opened.secret, body }))
    expect(statuses).toEqual({ 200: EXERCISES_MAX, 422: REQUESTS - EXERCISES_MAX })
  })

  test('connect no more instructor pages than the limit', async () => {
    const { code, secret } = await openClassAt(server.url)
    const joins = await Promise.allSettled(
      Array.from({ length: 20 }, (_, n) =>
        joinAt(server.url, code, { role: 'instructor', secret, device: `page${n}` }),
      ),
    )
    expect(joins.filter(({ status }) => status === 'fulfilled')).toHaveLength(INSTRUCTOR_PAGES_MAX)
  })

  test('create no more share links than the limit', async () => {
    const create = { path: recordingPath('/shares'), key: played.opened.secret, body: { names: false, days: 1 } }
    expect(await countStatuses(() => create)).toEqual({ 201: SHARES_MAX, 409: REQUESTS - SHARES_MAX })
  })
})

describe('a network with one guess left', () => {
  async function setUp() {
    const send = newNetwork()
    for (const length of [30, LIMIT - 31])
      await send({ path: classPath('/recordings'), key: Array.from({ length }, newSecret).join() })
    return send
  }

  test.each<[string, number, () => Request]>([
    ['a code in a join', 404, () => ({ path: joinPath(newCode()), body: newcomer })],
    ['a code in an enrolment', 404, () => ({ path: `/api/classes/${newCode()}/work/students`, body: { name: 'Eve' } })],
    ['a key in a join', 403, () => ({ path: joinPath(), body: { role: 'instructor', secret: newSecret() } })],
    ['a projector key', 403, () => ({ path: `/api/projector/${played.opened.code}`, key: played.tokens[0]! })],
    ['a key for a recording, which needs none', 200, () => ({ path: recordingPath(''), key: newSecret() })],
  ])('uses it up with %s', async (_what, status, guess) => {
    const send = await setUp()
    expect([await send(guess()), await send({ path: classPath() })]).toEqual([status, 429])
  })

  test('cannot go on guessing the key in joins, even if the class uses that network', async () => {
    const send = await setUp()
    await send({ path: classPath('/recordings'), key: played.opened.secret })
    const guess = () => send({ path: joinPath(), body: { role: 'instructor', secret: newSecret() } })
    expect([await guess(), await guess()]).toEqual([403, 429])
  })
})

describe('an instructor key that is replaced after authentication', () => {
  // The other class is read with the key hash of `played`, while its stored hash differs, as after a replacement.
  async function withStaleKey(): Promise<{ code: string; key: string }> {
    const { code } = await openClassAt(server.url)
    await inner.createRecording({ recordingId: code, classId: code, round: 1, cluster: 0, header: {} }, 1)
    replacedIn = code
    return { code, key: played.opened.secret }
  }

  test.each<[string, (code: string) => Request]>([
    ['create a link', code => ({ path: `/api/recordings/${code}/shares`, body: { names: true, days: 1 } })],
    ['revoke a link', code => ({ path: `/api/recordings/${code}/shares/link`, method: 'DELETE' })],
    [
      'set the retention',
      code => ({ path: `/api/classes/${code}/keeping`, method: 'PUT', body: { retention: 'year' } }),
    ],
    ['erase the names', code => ({ path: `/api/classes/${code}/names`, method: 'DELETE' })],
    ['delete the class', code => ({ path: `/api/classes/${code}`, method: 'DELETE' })],
  ])('cannot %s', async (_what, requestFor) => {
    const { code, key } = await withStaleKey()
    expect(await newNetwork()({ ...requestFor(code), key })).toBe(403)
    expect((await inner.readClass(code))?.body).not.toBeNull()
  })

  test('cannot finish a work request whose body it held back', async () => {
    const { code, key } = await withStaleKey()
    const body = JSON.stringify({ students: [] })
    const held = request(`${server.url}/api/classes/${code}/work/students`, {
      method: 'DELETE',
      headers: {
        authorization: `Bearer ${key}`,
        'content-type': 'application/json',
        'content-length': body.length,
        expect: '100-continue',
      },
    })
    await once(held, 'continue')
    const response = await new Promise<IncomingMessage>(resolve => held.on('response', resolve).end(body))
    expect(response.resume().statusCode).toBe(403)
  })
})
