import { once } from 'node:events'
import { createServer } from 'node:http'
import type { RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { checkPublicLink } from '#server/http/public-link/link.ts'
import { logger } from '#server/infra/logger.ts'
import { deriveKeys } from '#server/infra/secrets.ts'
import type { StartOptions } from '#server/start.ts'
import type { CreatedClass, InstructorCommand } from '#shared/wire/messages.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { PREFLIGHT_PATH } from '#shared/wire/preflight.ts'
import { inBatches } from '../../../helpers/in-batches.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { closeLater } from '../../../helpers/cleanup.ts'
import { expectOk, factsOf, joinAt, openClassAt, startRound, until } from '../../harness/classroom.ts'
import { TestClock } from '../../harness/clock.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { LinkedServer, rawRequest } from '../../harness/public-link.ts'
import { memoryStore } from '../../store/memory.ts'

async function start(options: Partial<StartOptions> = {}) {
  const linked = await LinkedServer.start({ store: { ...memoryStore(), async close() {} }, ...options })
  const opened = await openClassAt(linked.server.url)
  const statusOf = async ({ code }: CreatedClass = opened): Promise<number> =>
    (await rawRequest(`${linked.tunnel.url}/api/classes/${code}`)).status
  return { linked, opened, statusOf }
}

/** Starts a server whose class has the link, with its instructor and one student who came through the tunnel. */
async function startOpen(options: Partial<StartOptions> = {}) {
  const { linked, opened, statusOf } = await start(options)
  await linked.open(opened)
  const instructor = await joinAt(linked.server.url, opened.code, { role: 'instructor', secret: opened.secret })
  const student = await joinAt(linked.tunnel.url, opened.code, { role: 'student', name: 'Ana' })
  const expectClosed = async (): Promise<void> => {
    await until('the student to be disconnected', () => student.closed)
    await expect.poll(() => statusOf().catch(() => 0)).toBe(424)
  }
  return { linked, opened, statusOf, instructor, student, expectClosed }
}

describe('the public link', () => {
  test('is closed at first, and says so in the language of the browser', async () => {
    const { linked, statusOf } = await start()
    const page = await rawRequest(linked.tunnel.url, { headers: { accept: 'text/html', 'accept-language': 'es-MX' } })
    expect([await statusOf(), page.status]).toEqual([424, 424])
    expect(page.text).toContain('Este enlace está cerrado')
  })

  test("does not open with an instructor's key alone, although the request comes from loopback", async () => {
    const { linked, opened, statusOf } = await start()
    for (const body of [
      {},
      { secret: '' },
      { secret: opened.secret },
      { secret: linked.server.running.publicLink?.listenerId },
    ])
      expect((await linked.request(opened, 'PUT', body)).body.reason).toEqual({ code: 'public-link-secret-required' })
    expect(await statusOf()).toBe(424)
  })

  test("is neither opened nor closed with the projector's key, which may only read its status", async () => {
    const { linked, opened } = await startOpen()
    const projector = { ...opened, secret: deriveKeys(opened.secret).projector }
    const body = { secret: linked.server.running.publicLink?.secret }
    const responses = [
      linked.request(projector),
      linked.request(projector, 'PUT', body),
      linked.request(projector, 'DELETE'),
    ]
    expect((await Promise.all(responses)).map(({ status }) => status)).toEqual([200, 403, 403])
  })

  test('is not closed by the instructor of another class', async () => {
    const { linked, statusOf } = await startOpen()
    const { body } = await linked.request(await openClassAt(linked.server.url), 'DELETE')
    expect([body.link?.open, body.link?.isTaken, await statusOf()]).toEqual([null, true, 200])
  })

  test('passes to another class, and disconnects the students of the first for good', async () => {
    const { linked, statusOf, student } = await startOpen()
    const next = await openClassAt(linked.server.url)
    await linked.open(next)
    await until('the student to be disconnected', () => student.closed)
    expect([await statusOf(), await statusOf(next)]).toEqual([404, 200])
    await linked.request(next, 'DELETE')
    await linked.restart()
    expect(await statusOf()).toBe(424)
  })

  test.each<[string, InstructorCommand]>([
    ['the lesson', { kind: 'session', plan: null }],
    ['the class', { kind: 'close' }],
  ])('closes with %s', async (_, command) => {
    const { instructor, expectClosed } = await startOpen()
    await expectOk(instructor.command(command))
    await expectClosed()
  })

  test('stays open when the instructor chooses another lesson, or ends one while its round goes on', async () => {
    const { instructor, statusOf } = await startOpen()
    await expectOk(instructor.command({ kind: 'session', plan: null, isChange: true }))
    await startRound(instructor)
    await expectOk(instructor.command({ kind: 'session', plan: null }))
    expect(await statusOf()).toBe(200)
  })

  test('closes when the instructor says so', async () => {
    const { linked, opened, expectClosed } = await startOpen()
    await linked.request(opened, 'DELETE')
    await expectClosed()
  })

  test('closes when the class is deleted', async () => {
    const { linked, opened, expectClosed } = await startOpen()
    await httpRequest(linked.server.url, `/api/classes/${opened.code}`, { method: 'DELETE', keys: [opened.secret] })
    await expectClosed()
  })

  test('closes after four hours', async () => {
    let nowMs = Date.now()
    const { statusOf, expectClosed } = await startOpen({ wallMs: () => nowMs })
    nowMs += 4 * 3_600_000 - 1
    expect(await statusOf()).toBe(200)
    nowMs += 1
    await expectClosed()
  })

  test('opens again after a restart, which replaces its secret', async () => {
    const { linked, opened, statusOf } = await startOpen()
    const secret = linked.server.running.publicLink?.secret
    await linked.restart()
    expect([await statusOf(), (await linked.request(opened, 'PUT', { secret })).status]).toEqual([200, 401])
  })

  test('stays closed after a restart with another address', async () => {
    const { linked } = await startOpen()
    await linked.restart({ publicLink: { ...linked.tunnel.options, url: 'https://other.example' } })
    expect(linked.server.running.publicLink?.code).toBeNull()
  })

  test.each([
    [false, 'earlier'],
    [true, undefined],
  ])('is remembered without the tunnel unless its hostname is permanent: %s', async (isPermanent, expected) => {
    const { linked, opened } = await start({ publicLink: { url: 'https://class.example', port: 0, isPermanent } })
    await linked.open(opened)
    await linked.restart({ publicLink: undefined })
    const path = `/api/classes/${opened.code}/work`
    const { body } = await httpRequest<ClassWork>(linked.server.url, path, { keys: [opened.secret] })
    expect([body.students, body.temporaryHostname]).toEqual([[], expected])
  })

  test('sends a visitor from HTTP to HTTPS', async () => {
    const { linked } = await start({ publicLink: { url: 'https://class.example', port: 0, isPermanent: false } })
    const headers = { host: 'class.example', 'x-forwarded-proto': 'http' }
    const { location } = await rawRequest(`${linked.tunnel.url}//evil.example?code=1`, { headers })
    expect(location).toBe('https://class.example//evil.example?code=1')
  })
})

describe('a round whose students came through the public link', () => {
  /** Starts a round of `count` students, and then disconnects all but `remaining` of them. */
  async function cut(count: number, remaining = 0) {
    const clock = new TestClock()
    const { linked, opened, instructor, student } = await startOpen({ clock })
    const join = (options: { name: string; token?: string }) =>
      joinAt(linked.tunnel.url, opened.code, { role: 'student', ...options })
    const students = [student]
    while (students.length < count) students.push(await join({ name: `Student ${students.length}` }))
    await startRound(instructor)
    for (const page of students.slice(remaining)) await page.leave()
    await until('the students to be gone', () => instructor.lobby.here === remaining)
    const rejoin = async (index: number) => join({ name: '', token: (await students[index]!.first('welcome')).token })
    return { clock, instructor, rejoin }
  }

  test('waits when the tunnel is cut, and loses neither a seat nor an action that was made meanwhile', async () => {
    const { clock, instructor, rejoin } = await cut(2)
    await clock.advance(30_000)
    expect(instructor.lobby.pauseReason?.code).toBe('waiting-for-students')
    await expectOk((await rejoin(0)).act({ kind: 'set-timeout', timeoutMs: 12_345 }))
    await rejoin(1)
    await until('the round to resume', () => !instructor.lobby.paused)
    await clock.advanceUntil('the action', () => factsOf(instructor, 0).some(({ kind }) => kind === 'acted'))
    expect(factsOf(instructor, 0).filter(({ kind }) => kind === 'seat-changed')).toEqual([])
  })

  test('gives the last student a whole grace period once the round has resumed', async () => {
    const { clock, instructor, rejoin } = await cut(5)
    await clock.advance(29_000)
    for (const index of [0, 1, 2, 3]) await rejoin(index)
    await until('the round to resume', () => !instructor.lobby.paused)
    const resumedAtMs = clock.now()
    await clock.advanceUntil('the bot', () => factsOf(instructor, 0).some(({ kind }) => kind === 'seat-changed'))
    expect(clock.now() - resumedAtMs).toBeGreaterThanOrEqual(10_000)
  })

  test.each([
    ['its only student leaves', 1, 0],
    ['one student is still connected', 3, 1],
  ])('goes on if %s', async (_, count, remaining) =>
    expect((await cut(count, remaining)).instructor.lobby.paused).toBe(false),
  )
})

describe('the check of the public link', () => {
  /** Starts something else at which a tunnel may end, and returns its port. */
  async function serve(listener: RequestListener): Promise<number> {
    const server = createServer(listener)
    closeLater(() => server.close().closeAllConnections())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    return (server.address() as AddressInfo).port
  }

  /** Starts a proxy that passes on pages with this `Host` header, and no WebSockets. */
  const servePagesOnly = (port: number | undefined, host: string): Promise<number> =>
    serve((request, response) => {
      void rawRequest(`http://127.0.0.1:${port}${request.url}`, { headers: { host } }).then(({ status, text }) =>
        response.writeHead(status).end(text),
      )
    })

  test('verifies a tunnel that passes pages and WebSockets', async () => {
    const { linked, opened } = await start()
    await linked.open(opened)
    expect(await linked.checked(opened)).toMatchObject({ isVerified: true, failure: null })
  })

  test.each<[object, (linked: LinkedServer) => number | Promise<number>]>([
    [{ code: 'connection' }, () => serve(({ socket }) => socket.destroy())],
    [{ code: 'page', status: 502 }, () => serve((_, response) => response.writeHead(502).end())],
    [{ code: 'page', status: 200 }, () => serve((_, response) => response.end('<h1>Log in to the network</h1>'))],
    [{ code: 'rate-limited' }, () => serve((_, response) => response.writeHead(429).end())],
    [{ code: 'forbidden' }, () => serve((_, response) => response.writeHead(403).end())],
    [{ code: 'wrong-port' }, ({ server }) => server.running.port],
    [{ code: 'rewritten-host' }, ({ server }) => servePagesOnly(server.running.publicLink?.port, 'localhost')],
    [
      { code: 'websocket' },
      ({ server, tunnel }) => servePagesOnly(server.running.publicLink?.port, new URL(tunnel.url).host),
    ],
  ])('reports %j', async (failure, targetOf) => {
    const { linked, opened } = await start()
    linked.tunnel.leadTo(await targetOf(linked))
    await linked.open(opened)
    expect(await linked.checked(opened)).toMatchObject({ isVerified: false, failure })
  })

  test.each([
    ['ENOTFOUND', 'dns'],
    ['ERR_TLS_CERT_ALTNAME_INVALID', 'certificate'],
    ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'certificate'],
  ])('takes the error %s for a failure of %s', async (code, failure) => {
    const cause = Object.assign(new Error(code), { code })
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('fetch failed', { cause })))
    closeLater(() => vi.unstubAllGlobals())
    expect(await checkPublicLink(new URL('https://class.example'), 'id')).toEqual({ code: failure })
  })
})

describe('the ordinary port', () => {
  test("opens no class for a visitor of the public link's hostname", async () => {
    const { linked } = await start()
    linked.tunnel.leadTo(linked.server.running.port)
    const response = await rawRequest(`${linked.tunnel.url}/api/classes`, { method: 'POST', body: { title: 'Mine' } })
    expect(response.reason).toBe('tunnel-to-wrong-port')
  })

  test.each<[string, Record<string, string>, Partial<StartOptions>, number]>([
    ['a proxy that forwards an address', { 'x-forwarded-for': '198.51.100.7' }, {}, 1],
    ['a proxy that uses Forwarded', { forwarded: 'for=198.51.100.7' }, {}, 1],
    ['a plain relay', { host: 'relay.example' }, {}, 1],
    ['a trusted proxy', { host: 'a.example', 'x-forwarded-for': '198.51.100.7' }, { trustedProxies: 'loopback' }, 0],
    ['no proxy', { host: 'localhost:2567' }, {}, 0],
  ])('points the operator to the public link, or not, for %s', async (_, headers, options, count) => {
    const { linked } = await start({ publicLink: undefined, ...options })
    const warn = vi.spyOn(logger, 'warn').mockImplementation(() => {})
    closeLater(() => warn.mockRestore())
    for (let n = 0; n < 2; n++) await rawRequest(`${linked.server.url}/api/ping`, { headers })
    expect(warn.mock.calls.filter(([, sentence]) => sentence.includes('--public-url'))).toHaveLength(count)
  })
})

describe('a flooded link', { tags: 'slow' }, () => {
  test('is not reported as down while a stranger holds every place of the network check', async () => {
    const { linked, opened } = await start()
    // A request for the status would start the first check at once.
    await linked.server.running.publicLink?.open(opened.code, '')
    await inBatches(STUDENTS_MAX, () => once(new WebSocket(linked.tunnel.url + PREFLIGHT_PATH), 'open'))
    expect(await linked.checked(opened)).toMatchObject({ isFlooded: true, isVerified: true, failure: null })
  })

  test('is reported as such until a minute after the last refusal', async () => {
    let nowMs = Date.now()
    const { linked, opened } = await startOpen({ wallMs: () => nowMs })
    const isFlooded = async () => (await linked.request(opened)).body.link?.open?.isFlooded
    linked.server.running.publicLink?.recordFlood()
    nowMs += 59_000
    expect(await isFlooded()).toBe(true)
    nowMs += 1_000
    expect(await isFlooded()).toBe(false)
  })
})

test('a round goes on when only latecomers came through the link, and all of them leave', async () => {
  const { linked, opened } = await start()
  await linked.open(opened)
  const instructor = await joinAt(linked.server.url, opened.code, { role: 'instructor', secret: opened.secret })
  const join = (url: string, name: string) => joinAt(url, opened.code, { role: 'student', name })
  const ana = await join(linked.server.url, 'Ana')
  await startRound(instructor)
  const stranger = await join(linked.tunnel.url, 'Eve')
  await expectOk(stranger.act({ kind: 'start-election' }))
  await until('the join', () => instructor.lobby.here === 2)
  await stranger.leave()
  await until('the leave', () => instructor.lobby.here === 1)
  expect([instructor.lobby.paused, ana.closed]).toEqual([false, null])
})
