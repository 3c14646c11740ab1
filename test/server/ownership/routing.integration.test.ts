import { once } from 'node:events'
import { beforeAll, describe, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { deriveKeys, newCode } from '#server/infra/secrets.ts'
import { SHARES_MAX } from '#shared/wire/share.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { joinAt, openClassAt, retryUntilAdmitted, until } from '../harness/classroom.ts'
import { isDeploymentMissing, startDeployment } from '../harness/deployment.ts'
import type { Deployment } from '../harness/deployment.ts'
import { createShareLink, playedClass } from '../harness/played-class.ts'

describe.skipIf(isDeploymentMissing())('requests to a cluster under a base path', () => {
  let deployment: Deployment
  beforeAll(async () => {
    deployment = await startDeployment({ basePath: '/cs' })
  })

  /** Opens a class, and returns it with its owner and a server that does not own it. */
  async function openClass() {
    const opened = await openClassAt(deployment.url)
    const owner = await deployment.ownerOf(opened.code)
    return { ...opened, owner, other: deployment.servers.find(server => server !== owner)! }
  }

  /** Sends a request without following a redirect. */
  async function send(url: string, from: string, init: { method?: string; headers?: object; body?: string } = {}) {
    const headers = { 'x-forwarded-for': from, 'content-type': 'application/json', ...init.headers }
    const response = await fetch(url, { ...init, headers, redirect: 'manual' })
    await response.text()
    return { status: response.status, location: response.headers.get('location') }
  }

  const lookUp = async ({ url }: { url: string }, code: string, from: string): Promise<number> =>
    (await send(`${url}/api/classes/${code}`, from)).status

  test('spread new classes over the servers', async () => {
    const owners = new Set<string>()
    for (let n = 0; n < 6; n++) owners.add((await openClass()).owner.name)
    expect(owners.size).toBe(3)
  })

  test("are redirected to the owner's route if they need the room", async () => {
    const { code, secret, owner, other } = await openClass()
    const headers = { [KEYS_HEADER]: `Bearer ${secret}` }
    for (const [method, path, body] of [
      ['GET', `/api/classes/${code}?x=1`],
      ['GET', `/api/projector/${code}`],
      ['POST', `/matchmake/joinById/${code}`, JSON.stringify({ role: 'student', name: 'Ana' })],
      ['POST', `/api/classes/${code}/work/homework`, '{}'],
      ['DELETE', `/api/classes/${code}`],
    ] as const)
      expect(await send(other.url + path, '198.51.100.9', { method, headers, ...(body && { body }) })).toEqual({
        status: 307,
        location: `/cs/servers/${owner.name}${path}${path.includes('?') ? '&' : '?'}server=${owner.name}`,
      })
  })

  test('are not redirected again if a proxy has stripped the route and chosen the wrong server', async () => {
    const { code, owner, other } = await openClass()
    const url = `${other.url}/api/classes/${code}`
    const { location } = await send(url, '198.51.100.9')
    const stripped = new URL(location!.replace(`/servers/${owner.name}`, ''), url)
    expect((await send(stripped.href, '198.51.100.9')).status).toBe(421)
    await until('the warning', () => other.process.err().includes('Received a request for another server.'))
  })

  test('keep their key through a redirect', async () => {
    const { code, secret, other } = await openClass()
    const url = `${deployment.url}/servers/${other.name}/api/projector/${code}`
    const response = await fetch(url, { headers: { authorization: `Bearer ${deriveKeys(secret).projector}` } })
    expect(response).toMatchObject({ status: 200, redirected: true })
  })

  test('join through any server', async () => {
    const { code } = await openClass()
    for (const { name } of deployment.servers)
      await (await joinAt(`${deployment.url}/servers/${name}`, code, { role: 'student', name })).leave()
  })

  test('reach the limit with a flood of guessed codes, and other networks are still redirected', async () => {
    const { code, other } = await openClass()
    const flood = Promise.all(Array.from({ length: 300 }, () => lookUp(other, newCode(), '198.51.100.1')))
    const honest = await Promise.all(Array.from({ length: 80 }, () => lookUp(other, code, '198.51.100.2')))
    expect(new Set(honest)).toEqual(new Set([307]))
    expect((await flood).filter(status => status !== 429)).toEqual(Array<number>(60).fill(404))
  })

  test("reveal no code of another server to a network at this one's limit, unless they have a key", async () => {
    const { code, secret, other } = await openClass()
    for (let n = 0; n < 60; n++) await lookUp(other, newCode(), '198.51.100.3')
    const join = (options: object) =>
      send(`${other.url}/matchmake/joinById/${code}`, '198.51.100.3', { method: 'POST', body: JSON.stringify(options) })
    expect(await lookUp(other, code, '198.51.100.3')).toBe(429)
    expect((await join({ role: 'student', name: 'Eve' })).status).toBe(429)
    expect((await join({ role: 'instructor', secret })).status).toBe(307)
  })

  test('to upgrade without a reservation get the same reply for right and wrong codes', async () => {
    const { code, other } = await openClass()
    const firstFrame = async (roomId: string): Promise<string> => {
      const socket = new WebSocket(`${other.url.replace('http', 'ws')}/process/${roomId}?sessionId=123456789`)
      return String(await once(socket, 'message'))
    }
    expect(await firstFrame(newCode())).toBe(await firstFrame(code))
  })

  test('create no more share links on all servers together than the limit', async () => {
    const { recordings, opened } = await playedClass(deployment.url, 1)
    const results = await Promise.all(
      Array.from({ length: 60 }, (_, n) =>
        createShareLink(deployment.servers[n % 3]!.url, recordings[0]!, opened.secret),
      ),
    )
    expect(results.filter(({ status }) => status === 201)).toHaveLength(SHARES_MAX)
  })

  test('without Redis, join through any server, and can still open a class', async () => {
    const { code, owner, other } = await openClass()
    const joinThrough = ({ name }: { name: string }, classCode = code) =>
      joinAt(`${deployment.url}/servers/${name}`, classCode, { role: 'student', name: 'Ana' })
    await deployment.killRedis()
    await (await joinThrough(owner)).leave()
    await (await joinThrough(other)).leave()
    await (await joinThrough(other, (await openClassAt(other.url)).code)).leave()
    await deployment.startRedis()
    await (await retryUntilAdmitted('a student', () => joinThrough(other))).leave()
    expect(await deployment.epochOf(code)).toBe(1)
  })

  test('without Redis, move a class whose owner has crashed', async () => {
    const { code, owner, other } = await openClass()
    await deployment.killRedis()
    await owner.process.kill()
    await expect.poll(async () => (await deployment.ownerOf(code, other)).name).toBe(other.name)
    expect(await deployment.epochOf(code)).toBe(2)
  })
})
