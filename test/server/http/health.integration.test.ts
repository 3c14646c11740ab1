import { once } from 'node:events'
import express from 'express'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { ClassRegistry } from '#server/ownership/class-registry.ts'
import { healthRoutes } from '#server/http/health.ts'
import type { Store } from '#server/store/types.ts'
import { createTestClass, expectOk, startRound, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'
import { systemClock } from '#server/infra/clock.ts'

/** While this promise is pending, the store's `ping` blocks. */
let storeGate: Promise<void> | null = null
const memory = memoryStore()
const store: Store = {
  ...memory,
  ping: async () => {
    await storeGate
    return memory.ping()
  },
}

let server: TestServer
beforeAll(async () => {
  vi.stubEnv('METRICS_TOKEN', 'the-token')
  server = await startTestServer({ store })
  vi.unstubAllEnvs()
})
afterAll(() => server.stop())

let lastMetrics = ''

/** Fetches the metrics, once the server's cached ones have expired. `of` looks up a value by name and labels. */
async function scrapeMetrics(): Promise<{ text: string; of(name: string): number }> {
  const fetchText = async () =>
    (await fetch(`${server.url}/metrics`, { headers: { authorization: 'Bearer the-token' } })).text()
  // The CPU time in the metrics differs each time that they are computed.
  const cached = lastMetrics
  await expect.poll(async () => (lastMetrics = await fetchText()), { interval: 200 }).not.toBe(cached)
  const text = lastMetrics
  return {
    text,
    of: name =>
      Number(
        text
          .split('\n')
          .find(line => line.startsWith(`${name} `))
          ?.split(' ')[1],
      ),
  }
}

describe('/metrics', () => {
  test('tracks a class without exposing codes, secrets, names or addresses', async () => {
    const before = await scrapeMetrics()
    const { opened, instructor, students } = await createTestClass(server.url, 2)
    await startRound(instructor, 3)
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    expect((await students[0]!.act({ kind: 'nonsense' })).ok).toBe(false)
    const now = await scrapeMetrics()
    const increase = (name: string): number => now.of(name) - before.of(name)
    expect([
      increase('netsplit_classes'),
      increase('netsplit_students'),
      increase('netsplit_instructors'),
      increase('netsplit_connections'),
      increase('netsplit_rounds'),
      increase('netsplit_rounds_running'),
    ]).toEqual([1, 2, 1, 3, 1, 1])
    expect(increase('netsplit_inputs_total{outcome="acknowledged"}')).toBe(5) // four commands and one action
    expect(increase('netsplit_inputs_total{outcome="refused"}')).toBe(1)
    expect(now.text).toContain('nodejs_eventloop_lag_p99_seconds')
    for (const secret of [opened.code, opened.secret, 'Student 1', '127.0.0.1']) expect(now.text).not.toContain(secret)
    await expectOk(instructor.command({ kind: 'end' }))
    instructor.room.connection.send(new Uint8Array([99, 1, 2]))
    await until('the end of the line', () => instructor.closed)
    // Other tests in this process may already have incremented the counter.
    const disconnects = 'netsplit_disconnects_total{reason="malformed"}'
    expect((await scrapeMetrics()).of(disconnects)).toBe((before.of(disconnects) || 0) + 1)
  })

  test('returns 401 with a hint if the token is missing', async () => {
    const response = await fetch(`${server.url}/metrics`)
    expect(response.status).toBe(401)
    expect(await response.json()).toMatchObject({ error: expect.stringContaining('METRICS_TOKEN') })
  })
})

describe('/healthz and /readyz', () => {
  const get = async (path: string): Promise<{ status: number; body: unknown }> => {
    const response = await fetch(server.url + path)
    return { status: response.status, body: await response.json() }
  }

  test('is live but not ready while the store is stalled, and recovers afterwards', async () => {
    expect(await get('/readyz')).toEqual({ status: 200, body: { ok: true } })
    let unblock = (): void => {}
    storeGate = new Promise(release => {
      unblock = release
    })
    await expect
      .poll(() => get('/readyz'))
      .toEqual({
        status: 503,
        body: {
          code: 503,
          error: textOf({ code: 'store-not-responding' }),
          reason: { code: 'store-not-responding' },
        },
      })
    expect(await get('/healthz')).toEqual({ status: 200, body: { ok: true } })
    unblock()
    await expect.poll(() => get('/readyz')).toEqual({ status: 200, body: { ok: true } })
  })

  test('is not ready while it may not claim classes, and serves metrics only with the right token', async () => {
    const router = express()
    const classes = new ClassRegistry(memory, {
      clock: { ...systemClock, now: () => 0 },
      gracePeriodMs: 1,
      mayClaim: () => false,
    })
    healthRoutes(router, classes, memory, 'a-token-of-the-test')
    const http = router.listen(0, '127.0.0.1')
    await once(http, 'listening')
    const address = http.address()
    const url = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`
    const status = async (path: string, authorization = ''): Promise<number> =>
      (await fetch(url + path, { headers: { authorization } })).status
    expect([await status('/healthz'), await status('/readyz')]).toEqual([200, 503])
    expect([
      await status('/metrics'),
      await status('/metrics', 'Bearer another'),
      await status('/metrics', 'Bearer a-token-of-the-test'),
    ]).toEqual([401, 401, 200])
    http.close()
  })
})
