import { once } from 'node:events'
import { expect, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { openClassAt } from '../harness/classroom.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

/** The ping interval, and the longest that an unresponsive connection may last. */
const PING_MS = 3_000
const DEAD_AFTER_MS = 9_500
const CONNECTIONS = 12

let server: HeldServer

/** Opens a student's raw WebSocket and records when it is pinged. */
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
  const pingsMs: number[] = []
  socket.on('ping', () => pingsMs.push(Date.now()))
  const joined = once(socket, 'message')
  const closed = once(socket, 'close')
  closeLater(() => socket.terminate())
  await once(socket, 'open')
  /** Resolves once everything that the server has sent has arrived. */
  async function flush(): Promise<void> {
    socket.ping()
    await Promise.race([once(socket, 'pong'), closed])
  }
  return { socket, pingsMs, flush, joined, closed }
}

test('staggers pings, and terminates only a connection that never responds', async () => {
  server = await startHeldServer()
  const { code } = await openClassAt(server.url)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 0 })
  closeLater(() => vi.useRealTimers())
  const unresponsive = await connectRaw(code, 'Deaf', false)
  const connections = await Promise.all(
    Array.from({ length: CONNECTIONS }, (_, n) => connectRaw(code, `Student ${n}`, true)),
  )
  while (Date.now() < DEAD_AFTER_MS) {
    // A connection may miss one ping.
    expect(Date.now() >= 2 * PING_MS || unresponsive.socket.readyState === WebSocket.OPEN).toBe(true)
    vi.advanceTimersByTime(Math.min(PING_MS / 4, DEAD_AFTER_MS - Date.now()))
    await Promise.all([unresponsive, ...connections].map(({ flush }) => flush()))
  }
  expect(unresponsive.socket.readyState).toBe(WebSocket.CLOSED)
  expect(connections.filter(({ socket }) => socket.readyState !== WebSocket.OPEN)).toEqual([])
  for (const { pingsMs } of connections) expect(pingsMs.length).toBeGreaterThanOrEqual(2)
  // The connections opened together, but no quarter of the interval has half of their pings.
  const phases = connections.map(({ pingsMs }) => (pingsMs[0] ?? 0) % PING_MS)
  for (const quarter of [0, 1, 2, 3]) {
    expect(
      phases.filter(phase => Math.floor((phase * 4) / PING_MS) === quarter).length,
      `quarter ${quarter}`,
    ).toBeLessThan(CONNECTIONS / 2)
  }
})

test.each([
  ['does not echo the nonce of a ping', false, 1006],
  ['never acknowledges its join', true, 4010],
])('ends a connection that %s within ten seconds', async (_title, autoPong, closeCode) => {
  server = await startHeldServer()
  const { code } = await openClassAt(server.url)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  closeLater(() => vi.useRealTimers())
  const { socket, flush, joined, closed } = await connectRaw(code, 'Eve', autoPong)
  if (!autoPong) socket.on('ping', () => socket.pong('guessed'))
  await joined
  for (let second = 0; second < 10; second++) {
    vi.advanceTimersByTime(1_000)
    await flush()
  }
  socket.close(1000)
  expect((await closed)[0]).toBe(closeCode)
})
