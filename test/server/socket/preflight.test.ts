import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import {
  PROBE_REPLY_BYTES,
  CLOSE_CODE_BUSY,
  decodeProbeNumber,
  PREFLIGHT_PATH,
  PREFLIGHT_RESERVATION,
  encodeProbe,
} from '#shared/wire/preflight.ts'
import { startTestServer, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore(), trustedProxies: 'loopback' })
})
afterAll(() => server.stop())

interface PreflightConnection {
  socket: WebSocket
  replies: ArrayBuffer[]
  opened: boolean
  closeCode: number | null
}

function open(headers: { [name: string]: string } = {}, path = PREFLIGHT_PATH): PreflightConnection {
  const socket = new WebSocket(server.url.replace('http', 'ws') + path, { headers })
  const connection: PreflightConnection = { socket, replies: [], opened: false, closeCode: null }
  socket.binaryType = 'arraybuffer'
  socket.on('open', () => {
    connection.opened = true
  })
  socket.on('message', (reply: ArrayBuffer) => connection.replies.push(reply))
  socket.on('close', code => {
    connection.closeCode = code
  })
  socket.on('error', () => {})
  return connection
}

describe('a preflight connection', () => {
  test("echoes each probe's number in a reply larger than one packet", async () => {
    const connection = open()
    await until('the line', () => connection.opened)
    for (const n of [1, 2, 70_000]) connection.socket.send(encodeProbe(n))
    await until('the answers', () => connection.replies.length === 3)
    expect(connection.replies.map(decodeProbeNumber)).toEqual([1, 2, 70_000])
    expect(connection.replies[0]?.byteLength).toBe(PROBE_REPLY_BYTES)
    connection.socket.close()
  })

  test.each<[string, (socket: WebSocket) => void]>([
    ['a longer message', socket => socket.send(new Uint8Array(5))],
    ['a shorter one', socket => socket.send('a')],
    ['a megabyte', socket => socket.send(new Uint8Array(1_000_000))],
    [
      'a hundred at once',
      socket => {
        for (let n = 0; n < 100; n++) socket.send(encodeProbe(n))
      },
    ],
    ['a sign of life that nobody asked for', socket => socket.ping()],
  ])('is terminated on %s', async (_what, misbehave) => {
    const connection = open()
    await until('the line', () => connection.opened)
    misbehave(connection.socket)
    await until('the end', () => connection.closeCode)
    expect(connection.replies.length).toBeLessThan(25)
  })

  test('that imitates a join gets the state after its acknowledgement, and may send nothing more', async () => {
    const { processId, roomId, sessionId } = PREFLIGHT_RESERVATION
    const connection = open({}, `/${processId}/${roomId}?sessionId=${sessionId}`)
    await until('the join', () => connection.replies.length === 1)
    connection.socket.send('a')
    await until('the state and a message', () => connection.replies.length === 3)
    connection.socket.send('a')
    connection.socket.close(1000)
    expect(await until('the end', () => connection.closeCode)).toBe(1006)
  })

  test('is refused for other origins', async () => {
    const connection = open({ origin: 'http://evil.example' })
    await until('the end', () => connection.closeCode)
    expect(connection.opened).toBe(false)
  })

  test('is closed as busy beyond a full class per network, until one closes', async () => {
    const all = Array.from({ length: STUDENTS_MAX }, () => open())
    await until('all lines', () => all.every(({ opened }) => opened))
    const late = open()
    expect(await until('the end', () => late.closeCode)).toBe(CLOSE_CODE_BUSY)
    all[0]?.socket.close()
    await until('one to go', () => all[0]?.closeCode)
    const next = open()
    await until('the line', () => next.opened)
    next.socket.send(encodeProbe(7))
    await until('its answer', () => next.replies.length === 1)
    for (const { socket } of [...all, next]) socket.terminate()
  })

  test('is not busy because of connections that another network holds beyond its limit', { tags: 'slow' }, async () => {
    const flood = Array.from({ length: 2 * STUDENTS_MAX + 20 }, () => open({ 'x-forwarded-for': '198.51.100.7' }))
    // A paused socket does not complete the closing handshake.
    for (const { socket } of flood) socket.once('upgrade', () => socket.once('open', () => socket.pause()))
    await until('the flood', () => flood.every(({ opened }) => opened))
    const other = open()
    await until('the connection', () => other.opened)
    other.socket.send(encodeProbe(7))
    await until('a reply', () => other.replies.length === 1 || other.closeCode)
    expect(other.closeCode).toBeNull()
    for (const { socket } of [...flood, other]) socket.terminate()
  })
})
