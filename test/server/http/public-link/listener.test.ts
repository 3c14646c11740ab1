import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import express from 'express'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { ClassRoom } from '#server/socket/class-room.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { PREFLIGHT_PATH } from '#shared/wire/preflight.ts'
import { REPO_ROOT } from '../../../helpers/repo-root.ts'
import { joinAt, until } from '../../harness/classroom.ts'
import { createShareLink, httpRequest, playedClass } from '../../harness/played-class.ts'
import type { PlayedClass } from '../../harness/played-class.ts'
import { LinkedServer, rawRequest, UPGRADE_HEADERS } from '../../harness/public-link.ts'

/** Every route that the public link serves. Whoever adds one must check that it cannot reach another class. */
const STUDENT_ROUTES = [
  'GET /api/classes/:code',
  'GET /api/classes/:code/recordings',
  'GET /api/classes/:code/work/homework/:exercise',
  'GET /api/classes/:code/work/homework/:exercise/pass',
  'GET /api/classes/:code/work/own',
  'GET /api/classes/:code/work/own/:item',
  'GET /api/classes/:code/work/own/:item/history',
  'GET /api/classes/:code/work/own/:item/history/:ordinal',
  'GET /api/ping',
  'GET /api/privacy',
  'GET /api/recordings/:id',
  'GET /api/recordings/:id/about',
  'GET /api/recordings/:id/facts',
  'GET /favicon.ico',
  'POST /api/classes/:code/work/students',
  'POST /matchmake/:method/:code',
  'POST /matchmake/joinById/TRIAL2',
  'PUT /api/classes/:code/work/own/:item',
]
const STUDENT_MESSAGES = ['act', 'answer', 'attack', 'ping', 'play', 'propose', 'resync', 'table']

const FORGED_HEADERS = {
  'x-forwarded-for': '127.0.0.1',
  'x-forwarded-host': 'localhost',
  'x-real-ip': '127.0.0.1',
  forwarded: 'for=127.0.0.1;host=localhost',
  'x-http-method-override': 'GET',
  'x-original-url': '/api/ping',
}

describe('the public listener', () => {
  let linked: LinkedServer
  let own: PlayedClass
  let other: PlayedClass
  /** All routes that the server has registered with a fixed path, as `METHOD PATH`. */
  let routes: string[]

  beforeAll(async () => {
    const spy = vi.spyOn<{ route(): { path: unknown; methods: object } }, 'route'>(express.Router.prototype, 'route')
    linked = await LinkedServer.start({ trustedProxies: 'loopback' })
    const registered = spy.mock.results.flatMap(result => {
      if (result.type !== 'return' || typeof result.value.path !== 'string' || result.value.path === '/:code') return []
      return Object.keys(result.value.methods).map(method => `${method.toUpperCase()} ${String(result.value.path)}`)
    })
    spy.mockRestore()
    routes = [...new Set(registered)].toSorted()
    own = await playedClass(linked.server.url, 1)
    other = await playedClass(linked.server.url, 1)
    await linked.open(own.opened)
  })

  /** Requests a route through the tunnel with forged headers, and with the ids of `played` in its path. */
  function call(route: string, played: Pick<PlayedClass, 'opened' | 'recordings'>, headers = {}) {
    const [method = '', pattern = ''] = route.split(' ')
    const values = { code: played.opened.code, id: played.recordings[0], method: 'joinById', item: 'sheet.x.1' }
    const path = pattern.replaceAll(/:(\w+)/g, (_, name: string) => String(Reflect.get(values, name) ?? '1'))
    const body = method === 'GET' ? {} : { body: { role: 'student', name: 'Eve' } }
    return rawRequest(linked.tunnel.url + path, { method, headers: { ...FORGED_HEADERS, ...headers }, ...body })
  }
  const bearer = (key = '') => ({ authorization: `Bearer ${key}` })

  test('answers the routes of students, and no other', async () => {
    expect(routes).toEqual(expect.arrayContaining(['POST /api/classes', 'GET /metrics', 'GET /api/projector/:code']))
    for (const headers of [{}, bearer(own.tokens[0])]) {
      const answered: string[] = []
      for (const route of routes) {
        const { reason, text } = await call(route, own, headers)
        // A path such as /readyz looks like a class code, and gets the start page.
        if (reason !== 'not-found' && !/^<!doctype html>/i.test(text)) answered.push(route)
      }
      expect(answered).toEqual(STUDENT_ROUTES)
    }
  })

  test.each<[string, () => object]>([
    ["the instructor's key", () => bearer(own.opened.secret)],
    ["the co-instructor's key in the pages' header", () => ({ 'netsplit-authorization': `Bearer ${own.co}` })],
    ["the projector's key with its class code", () => bearer(`${own.opened.code}.${own.projector}`)],
    ["the instructor's key after a student's token", () => bearer(`${own.tokens[0]},${own.opened.secret}`)],
  ])('refuses every route to %s', async (_, headers) => {
    for (const route of routes) expect((await call(route, own, headers())).reason).toBe('public-link-students-only')
  })

  test('answers for another class, even with its token, exactly as for one that does not exist', async () => {
    const unknown = { opened: { code: 'ZZZZZZ', secret: '' }, recordings: ['unknown'] }
    const share = await createShareLink(linked.server.url, other.recordings[0]!, other.opened.secret)
    for (const route of STUDENT_ROUTES)
      for (const played of [other, { ...other, recordings: [share.body.id] }])
        expect(await call(route, played, bearer(other.tokens[0])), route).toEqual(
          await call(route, unknown, bearer(other.tokens[0])),
        )
  })

  test("redirects a link to the former report page, relative to any proxy's prefix", async () => {
    expect((await rawRequest(`${linked.tunnel.url}/report/x`)).location).toBe('../replay/x')
  })

  test("serves only the students' pages", async () => {
    const pages = readdirSync(join(REPO_ROOT, 'dist')).filter(name => name.endsWith('.html'))
    const refused: string[] = []
    for (const page of pages) if ((await rawRequest(`${linked.tunnel.url}/${page}`)).status !== 200) refused.push(page)
    expect(refused.map(page => page.replace('.html', '')).toSorted()).toEqual(
      'demo demo-view grades instructor missing projector styleguide'.split(' '),
    )
    expect((await rawRequest(`${linked.tunnel.url}/INSTRUCTOR/`)).status).toBe(404)
  })

  test("handles only the students' room messages", async () => {
    const student = await joinAt(linked.tunnel.url, own.opened.code, { role: 'student', name: 'Mallory' })
    const types = Object.keys(new ClassRoom().messages).filter(type => type !== '_')
    const handled: string[] = []
    for (const [index, type] of types.toSorted().entries()) {
      const seq = 100 + index
      student.room.send(type, { seq, secret: own.opened.secret, command: { kind: 'close' } })
      const nack = await student.first('nack', body => body.seq === seq)
      if (!('error' in nack) || nack.error.code !== 'instructor-only') handled.push(type)
    }
    expect(handled).toEqual(STUDENT_MESSAGES)
  })

  test("refuses an instructor's join", async () => {
    const joining = joinAt(linked.tunnel.url, own.opened.code, { role: 'instructor', secret: own.opened.secret })
    await expect(joining).rejects.toThrow('for students only')
  })

  describe('with a reservation from the ordinary port', () => {
    async function upgrade(code: string, body: JoinOptions, headers = {}): Promise<number> {
      const { body: reservation } = await httpRequest<{ processId: string; sessionId: string }>(
        linked.server.url,
        `/matchmake/joinById/${code}`,
        { method: 'POST', body },
      )
      const url = `${linked.tunnel.url}/${reservation.processId}/${code}?sessionId=${reservation.sessionId}`
      return (await rawRequest(url, { headers: { ...UPGRADE_HEADERS, ...headers } })).status
    }
    const student = { role: 'student', name: 'Eve' } as const

    test('connects a student of the class', async () => expect(await upgrade(own.opened.code, student)).toBe(101))

    test('connects no student of another class', async () =>
      expect(await upgrade(other.opened.code, student)).toBe(404))

    test('connects no instructor', async () =>
      expect(await upgrade(own.opened.code, { role: 'instructor', secret: own.opened.secret })).toBe(404))

    test.each([{ host: 'localhost' }, { origin: 'https://evil.example', 'x-forwarded-host': 'evil.example' }])(
      'connects nobody who sends %j',
      async headers => expect(await upgrade(own.opened.code, student, headers)).toBe(404),
    )
  })

  test("refuses an upgrade without a reservation, so that it does not confirm the class's code", async () => {
    const url = `${linked.tunnel.url}/process/${own.opened.code}?sessionId=123456789`
    expect((await rawRequest(url, { headers: UPGRADE_HEADERS })).status).toBe(404)
  })

  test('accepts the WebSocket of the network check', async () =>
    expect((await rawRequest(linked.tunnel.url + PREFLIGHT_PATH, { headers: UPGRADE_HEADERS })).status).toBe(101))

  test('refuses another host, even if the right one is forwarded', async () => {
    const headers = { host: 'localhost', 'x-forwarded-host': new URL(linked.tunnel.url).host }
    expect(await rawRequest(linked.tunnel.url, { headers })).toMatchObject({ status: 421, reason: 'unknown-host' })
  })

  test("refuses another site's page", async () => {
    const headers = { origin: 'https://evil.example', 'x-forwarded-host': 'evil.example' }
    expect((await call('POST /matchmake/:method/:code', own, headers)).status).toBe(403)
  })

  describe('after 600 wrong codes in a minute, each from another forged address', { tags: 'slow' }, () => {
    const statuses: number[] = []
    beforeAll(async () => {
      // The limits begin anew.
      await linked.restart()
      await joinAt(linked.tunnel.url, own.opened.code, { role: 'student', name: 'Early' })
      const guess = async (n: number): Promise<void> => {
        const headers = { 'x-forwarded-for': `10.0.${n >> 8}.${n & 255}` }
        statuses.push((await fetch(`${linked.tunnel.url}/api/classes/${other.opened.code}`, { headers })).status)
      }
      for (let n = 0; n < 610; n += 10) await Promise.all(Array.from({ length: 10 }, (_, index) => guess(n + index)))
    })

    test('answers no further guess', () => expect(statuses.filter(status => status === 404)).toHaveLength(600))

    test('answers the right code as it does a wrong one', async () => {
      const wrong = { opened: { code: 'ZZZZZZ', secret: '' }, recordings: [] }
      for (const route of STUDENT_ROUTES.filter(name => name.includes(':code')))
        expect(await call(route, own), route).toEqual(await call(route, wrong))
    })

    test('tells a new student and the instructor of a flood, and not of a wrong code', async () => {
      expect((await rawRequest(`${linked.tunnel.url}/api/classes/${own.opened.code}`)).reason).toBe(
        'public-link-flooded',
      )
      expect(await linked.checked(own.opened)).toMatchObject({ isFlooded: true, failure: null })
    })

    test("finds the class for a token of its own, and for no other class's", async () => {
      const lookUp = async ({ tokens }: PlayedClass) =>
        (await httpRequest(linked.tunnel.url, `/api/classes/${own.opened.code}`, { keys: [tokens[0]!] })).status
      expect([await lookUp(own), await lookUp(other)]).toEqual([200, 429])
    })

    test('admits a student who has a token', async () => {
      const page = await joinAt(linked.tunnel.url, own.opened.code, {
        role: 'student',
        name: '',
        token: own.tokens[0]!,
      })
      await until('the lobby', () => page.lobby.code === own.opened.code)
    })

    test('leaves the ordinary port alone', async () =>
      expect((await httpRequest(linked.server.url, '/api/classes/ZZZZZZ')).status).toBe(404))
  })
})
