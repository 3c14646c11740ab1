import { WebSocket } from 'ws'
import { PREFLIGHT_PATH, encodeProbe } from '#shared/wire/preflight.ts'
import { until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Three times the limit for one address. Each connection sends far too many requests. */
const CONNECTIONS = 900
const REQUESTS_PER_CONNECTION = { test: 300, measured: 2_000 }
const GROWTH_MB_MAX = 20
const DISCONNECT_MS_MAX = 10_000

export const preflight: Attack = {
  description: 'lines that need no class: hundreds at once that ask for thousands of answers and read none',
  isHeavy: true,
  async run({ target, loadSize, assertFast }) {
    const address = target.url.replace('http', 'ws') + PREFLIGHT_PATH
    const before = await target.health()
    const sockets = Array.from({ length: CONNECTIONS }, () => {
      const socket = new WebSocket(address)
      socket.on('error', () => {})
      socket.on('open', () => {
        socket.pause()
        for (let n = 0; n < loadSize(REQUESTS_PER_CONNECTION) && socket.readyState === WebSocket.OPEN; n++)
          socket.send(encodeProbe(n))
        // A paused socket would not notice that it has been closed.
        setTimeout(() => socket.resume(), 1_000)
      })
      return socket
    })
    const startMs = performance.now()
    await until('all of them to be ended', () => sockets.every(({ readyState }) => readyState === WebSocket.CLOSED))
    const tookMs = performance.now() - startMs
    assertFast(tookMs < DISCONNECT_MS_MAX, `they were served for ${tookMs.toFixed(0)} ms`)
    const growthMb = (await target.health()).heapMb - before.heapMb
    assertBlocked(growthMb < GROWTH_MB_MAX, `the server kept ${growthMb.toFixed(0)} MB of it`)
    const honest = new WebSocket(address)
    let answers = 0
    honest.on('open', () => honest.send(encodeProbe(1)))
    honest.on('message', () => {
      answers++
    })
    await until('an answer for somebody honest', () => answers === 1)
    honest.close()
    return `all ${CONNECTIONS} were ended; the next one who asked was answered`
  },
}
