import { afterAll, beforeAll, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { openClassAt, startTestServer, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'

/** The ping interval, and the longest that an unresponsive connection may last. */
const PING_MS = 3_000
const DEAD_AFTER_MS = 9_500
const CONNECTIONS = 12

let server: TestServer
beforeAll(async () => {
  server = await startTestServer()
})
afterAll(() => server.stop())

/** Opens a student's raw WebSocket and records when it is pinged and closed. */
async function connectRaw(code: string, name: string, autoPong: boolean) {
  const response = await fetch(`${server.url}/matchmake/joinById/${code}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ role: 'student', name }),
  })
  const { processId, roomId, sessionId } = (await response.json()) as {
    processId: string
    roomId: string
    sessionId: string
  }
  const socket = new WebSocket(`${server.url.replace('http', 'ws')}/${processId}/${roomId}?sessionId=${sessionId}`, {
    autoPong,
  })
  const connection = { socket, pingsMs: [] as number[], closedMs: null as number | null }
  socket.on('ping', () => {
    connection.pingsMs.push(performance.now())
  })
  socket.on('close', () => {
    connection.closedMs = performance.now()
  })
  await new Promise<void>((resolve, reject) => {
    socket.once('open', () => resolve())
    socket.once('error', reject)
  })
  return connection
}

test('staggers pings, and terminates only a connection that never responds', async () => {
  const { code } = await openClassAt(server.url)
  const unresponsive = await connectRaw(code, 'Deaf', false)
  const connections = await Promise.all(
    Array.from({ length: CONNECTIONS }, (_, n) => connectRaw(code, `Student ${n}`, true)),
  )
  const beganMs = performance.now()
  await until('the end of the line that never answers', () => unresponsive.closedMs, DEAD_AFTER_MS + 3_000)
  expect((unresponsive.closedMs ?? Infinity) - beganMs).toBeLessThan(DEAD_AFTER_MS)
  expect(connections.filter(({ closedMs }) => closedMs !== null)).toEqual([])
  for (const { pingsMs } of connections) expect(pingsMs.length).toBeGreaterThanOrEqual(2)
  // The connections opened together, but no quarter of the interval has half of their pings.
  const phases = connections.map(({ pingsMs }) => (pingsMs[0] ?? 0) % PING_MS)
  for (const quarter of [0, 1, 2, 3]) {
    expect(
      phases.filter(phase => Math.floor((phase * 4) / PING_MS) === quarter).length,
      `quarter ${quarter}`,
    ).toBeLessThan(CONNECTIONS / 2)
  }
  for (const { socket } of connections) socket.close()
})
