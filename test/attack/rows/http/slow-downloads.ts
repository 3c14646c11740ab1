import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { connect } from 'node:net'
import type { Socket } from 'node:net'
import { setTimeout as rest } from 'node:timers/promises'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { top } from '../../../tools/top.ts'

/**
 * One client opens these connections and requests more on each than the socket can buffer: pipelined on half of them,
 * one at a time on the rest.
 */
const LINES = 400
const REQUESTS_PER_CONNECTION = 16
const REQUEST_INTERVAL_MS = 250
const HELD_MB_MAX = 100
const CUT_MS_MAX = 60_000
const LOOK_EVERY_MS = 1_000

export const slowDownloads: Attack = {
  tried: 'the largest file of the pages is asked for thousands of times, and none is read',
  async run({ victim }) {
    const { url } = victim
    const { host: instructor, port } = new URL(url)
    const before = await victim.health()
    const lines: Socket[] = []
    const question = `GET ${largest()} HTTP/1.1\r\nHost: ${instructor}\r\n\r\n`
    const beganMs = performance.now()
    try {
      for (let n = 0; n < LINES; n++)
        lines.push(
          connect(Number(port), '127.0.0.1')
            .on('error', () => {})
            .pause(),
        )
      for (let n = 0; n < REQUESTS_PER_CONNECTION; n++) {
        for (const [at, line] of lines.entries())
          if (n === 0 || at % 2 === 0) line.write(at % 2 === 0 ? question : question.repeat(REQUESTS_PER_CONNECTION))
        await rest(REQUEST_INTERVAL_MS)
      }
      let peakMb = 0
      for (let held = Infinity; held > before.lines; await rest(LOOK_EVERY_MS)) {
        const now = await victim.health()
        held = now.lines
        peakMb = Math.max(peakMb, now.heapMb - before.heapMb)
        foiled(peakMb < HELD_MB_MAX, `the server held ${peakMb.toFixed(0)} MB for them`)
        foiled(
          performance.now() - beganMs < CUT_MS_MAX,
          `${held - before.lines} were still served after ${CUT_MS_MAX / 1_000} s`,
        )
      }
      return `all ${LINES} were cut off within ${((performance.now() - beganMs) / 1_000).toFixed(0)} s; the server held ${peakMb.toFixed(0)} MB for them`
    } finally {
      for (const line of lines) line.destroy()
    }
  },
}

function largest(): string {
  const folder = join(top, 'dist/assets')
  const [first] = readdirSync(folder)
    .map(name => ({ name, bytes: statSync(join(folder, name)).size }))
    .toSorted((one, other) => other.bytes - one.bytes)
  return `/assets/${first?.name}`
}
