import { request } from 'node:http'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { inPageLanguage } from '#client/loader/page-files.ts'
import { logger } from '#server/infra/logger.ts'
import { createTestClass, startTestServer } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore(), basePath: '/cs/netsplit' })
})
afterAll(() => server.stop())

/** Creates a class with headers that `fetch` would not send. Resolves to the status and body. */
const open = (headers: Record<string, string>): Promise<string> =>
  new Promise((resolve, reject) => {
    request(`${server.url}/api/classes`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
    })
      .on('response', response => resolve(text(response).then(body => `${response.statusCode} ${body}`)))
      .on('error', reject)
      .end('{"title":"x"}')
  })

test.each([
  ['school.example:80', 'http://school.example', 201],
  ['school.example:443', 'https://school.example', 201],
  ['School.Example', 'https://school.example', 201],
  ['[::1]:80', 'http://[::1]', 201],
  ['school.example:443', 'http://school.example', 403],
  ['school.example', 'http://school.example:8080', 403],
  ['school.example@evil.example', 'http://evil.example', 403],
])('Host %s with Origin %s: %i', async (host, origin, status) =>
  expect(parseInt(await open({ host, origin }))).toBe(status),
)

test('reports a rewritten Host header and logs it once, and accepts X-Forwarded-Host', async () => {
  // Restart, because the tests above have already triggered the one-time warning.
  await server.stop()
  server = await startTestServer({ store: memoryStore(), basePath: '/cs/netsplit', trustedProxies: 'loopback' })
  const warn = vi.spyOn(logger, 'warn').mockImplementation(() => {})
  const headers = { host: 'inner:2567', origin: 'https://school.example' }
  for (let n = 0; n < 2; n++) expect(await open(headers)).toMatch(/^403 .*school\.example.*inner:2567.*proxy.*Host/)
  expect(warn.mock.calls).toEqual([[{}, expect.stringContaining('rewriting the Host header')]])
  warn.mockRestore()
  expect(await open({ ...headers, 'x-forwarded-host': 'school.example:443, middle' })).toMatch(/^201/)
})

test.each([
  ['ports', (n: number) => `198.51.100.7:${50_000 + n}`, '198.51.100.8:50000'],
  ['ports, behind a second proxy', (n: number) => `198.51.100.7:${n + 1}, 127.0.0.9:80`, '198.51.100.8, 127.0.0.9:80'],
  ['ports of IPv6', (n: number) => `[2001:db8::7]:${50_000 + n}`, '[2001:db8:0:1::7]:50000'],
  ['addresses of a short IPv6 prefix', (n: number) => `2001:db8::${n + 1}:2:3:4`, '2001:db8::1:1:2:3:4'],
])('counts guesses from many %s as one network, separate from a neighbour', async (_, from, neighbour) => {
  await server.stop()
  server = await startTestServer({ store: memoryStore(), basePath: '/cs/netsplit', trustedProxies: 'loopback' })
  const guess = async (forwardedFor: string): Promise<number> =>
    (await fetch(`${server.url}/api/classes/ABC234`, { headers: { 'x-forwarded-for': forwardedFor } })).status
  for (let n = 0; n < 60; n++) await guess(from(n))
  expect([await guess(from(60)), await guess(neighbour)]).toEqual([429, 404])
})

test('serves joins and pages under BASE_PATH, whether or not the proxy strips it', async () => {
  expect((await createTestClass(`${server.url}/cs/netsplit`, 1)).students).toHaveLength(1)
  for (const path of ['/cs/netsplit', '/cs/netsplit?code=ABC234', '/cs/netsplit/replay/x/', '/replay/x']) {
    const html = await (await fetch(server.url + path)).text()
    const files = [...html.matchAll(/(?:src|href)="(?!data:)([^"]*)"/g)].map(match => match[1] ?? '')
    expect(files.filter(file => !file.startsWith('/cs/netsplit/'))).toEqual([])
    expect((await fetch(server.url + inPageLanguage(files[0]!))).headers.get('content-type')).toContain('javascript')
  }
  expect((await fetch(`${server.url}/cs/netsplitplay`)).status).toBe(404)
})

test.each([
  ['/cs/netsplit/report/x?lang=es', '/cs/netsplit/replay/x?lang=es'],
  ['/report/x/', '/cs/netsplit/replay/x/'],
  ['/cs/netsplit/report.html', '/cs/netsplit/replay.html'],
])('redirects the former report page %s to %s', async (path, location) => {
  expect((await fetch(server.url + path, { redirect: 'manual' })).headers.get('location')).toBe(location)
})
