import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { connect } from 'node:net'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { REPO_ROOT } from '../../../helpers/repo-root.ts'

/**
 * One client opens these connections and requests more on each than the socket can buffer: pipelined on half of them,
 * one at a time on the rest.
 */
const CONNECTIONS = 400
const REQUESTS_PER_CONNECTION = 16
const REQUEST_INTERVAL_MS = { test: 100, measured: 250 }
const HELD_MB_MAX = 100
const DISCONNECT_MS_MAX = 60_000
const CHECK_INTERVAL_MS = 1_000

export const slowDownloads: Attack = {
  description: 'the largest file of the pages is asked for thousands of times, and none is read',
  waitsForTimeouts: true,
  async run({ target, loadSize }) {
    const { url } = target
    const { host: instructor, port } = new URL(url)
    const before = await target.health()
    const sockets: Socket[] = []
    const httpRequest = `GET ${largestAssetPath()} HTTP/1.1\r\nHost: ${instructor}\r\n\r\n`
    const startedAtMs = performance.now()
    try {
      for (let n = 0; n < CONNECTIONS; n++)
        sockets.push(
          connect(Number(port), '127.0.0.1')
            .on('error', () => {})
            .pause(),
        )
      for (let n = 0; n < REQUESTS_PER_CONNECTION; n++) {
        for (const [index, socket] of sockets.entries())
          if (n === 0 || index % 2 === 0)
            socket.write(index % 2 === 0 ? httpRequest : httpRequest.repeat(REQUESTS_PER_CONNECTION))
        await sleep(loadSize(REQUEST_INTERVAL_MS))
      }
      let peakMb = 0
      for (let openSockets = Infinity; openSockets > before.sockets; await sleep(CHECK_INTERVAL_MS)) {
        const now = await target.health()
        openSockets = now.sockets
        peakMb = Math.max(peakMb, now.heapMb - before.heapMb)
        assertBlocked(peakMb < HELD_MB_MAX, `the server held ${peakMb.toFixed(0)} MB for them`)
        assertBlocked(
          performance.now() - startedAtMs < DISCONNECT_MS_MAX,
          `${openSockets - before.sockets} were still served after ${DISCONNECT_MS_MAX / 1_000} s`,
        )
      }
      return `all ${CONNECTIONS} were cut off within ${((performance.now() - startedAtMs) / 1_000).toFixed(0)} s; the server held ${peakMb.toFixed(0)} MB for them`
    } finally {
      for (const socket of sockets) socket.destroy()
    }
  },
}

function largestAssetPath(): string {
  const folder = join(REPO_ROOT, 'dist/assets')
  const [first] = readdirSync(folder)
    .map(name => ({ name, bytes: statSync(join(folder, name)).size }))
    .toSorted((a, b) => b.bytes - a.bytes)
  return `/assets/${first?.name}`
}
