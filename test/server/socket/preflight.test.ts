import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import {
  PROBE_REPLY_BYTES,
  CLOSE_CODE_BUSY,
  decodeProbeNumber,
  PREFLIGHT_PATH,
  encodeProbe,
} from '#shared/wire/preflight.ts'
import { serve, until } from '../harness/classroom.ts'
import type { Served } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'

let served: Served
beforeAll(async () => {
  served = await serve({ store: memoryStore() })
})
afterAll(() => served.stop())

interface Tried {
  line: WebSocket
  answers: ArrayBuffer[]
  opened: boolean
  ended: number | null
}

function open(headers: { [name: string]: string } = {}): Tried {
  const line = new WebSocket(served.url.replace('http', 'ws') + PREFLIGHT_PATH, { headers })
  const tried: Tried = { line, answers: [], opened: false, ended: null }
  line.binaryType = 'arraybuffer'
  line.on('open', () => {
    tried.opened = true
  })
  line.on('message', (answer: ArrayBuffer) => tried.answers.push(answer))
  line.on('close', code => {
    tried.ended = code
  })
  line.on('error', () => {})
  return tried
}

describe('a preflight connection', () => {
  test("echoes each probe's number in a reply larger than one packet", async () => {
    const tried = open()
    await until('the line', () => tried.opened)
    for (const n of [1, 2, 70_000]) tried.line.send(encodeProbe(n))
    await until('the answers', () => tried.answers.length === 3)
    expect(tried.answers.map(decodeProbeNumber)).toEqual([1, 2, 70_000])
    expect(tried.answers[0]?.byteLength).toBe(PROBE_REPLY_BYTES)
    tried.line.close()
  })

  test.each<[string, (line: WebSocket) => void]>([
    ['a longer message', line => line.send(new Uint8Array(5))],
    ['a shorter one', line => line.send('a')],
    ['a megabyte', line => line.send(new Uint8Array(1_000_000))],
    [
      'a hundred at once',
      line => {
        for (let n = 0; n < 100; n++) line.send(encodeProbe(n))
      },
    ],
    ['a sign of life that nobody asked for', line => line.ping()],
  ])('is terminated on %s', async (_what, harm) => {
    const tried = open()
    await until('the line', () => tried.opened)
    harm(tried.line)
    await until('the end', () => tried.ended)
    expect(tried.answers.length).toBeLessThan(25)
  })

  test('is refused for other origins', async () => {
    const tried = open({ origin: 'http://evil.example' })
    await until('the end', () => tried.ended)
    expect(tried.opened).toBe(false)
  })

  test('is closed as busy beyond 200 per network, until one closes', async () => {
    const all = Array.from({ length: 200 }, () => open())
    await until('all lines', () => all.every(({ opened }) => opened))
    const late = open()
    expect(await until('the end', () => late.ended)).toBe(CLOSE_CODE_BUSY)
    all[0]?.line.close()
    await until('one to go', () => all[0]?.ended)
    const next = open()
    await until('the line', () => next.opened)
    next.line.send(encodeProbe(7))
    await until('its answer', () => next.answers.length === 1)
    for (const { line } of [...all, next]) line.terminate()
  })
})
