import { WebSocket } from 'ws'
import { PREFLIGHT_PATH, encodeProbe } from '#shared/wire/preflight.ts'
import { until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Three times the limit for one address. Each connection sends far too many requests. */
const LINES = 600
const QUESTIONS = 2_000
const GROWTH_MB_MAX = 20
const CUT_MS_MAX = 10_000

export const preflight: Attack = {
  tried: 'lines that need no class: hundreds at once that ask for thousands of answers and read none',
  async run({ victim }) {
    const address = victim.url.replace('http', 'ws') + PREFLIGHT_PATH
    const before = await victim.health()
    const lines = Array.from({ length: LINES }, () => {
      const line = new WebSocket(address)
      line.on('error', () => {})
      line.on('open', () => {
        line.pause()
        for (let n = 0; n < QUESTIONS && line.readyState === WebSocket.OPEN; n++) line.send(encodeProbe(n))
        // A paused socket would not notice that it has been closed.
        setTimeout(() => line.resume(), 1_000)
      })
      return line
    })
    await until(
      'all of them to be ended',
      () => lines.every(({ readyState }) => readyState === WebSocket.CLOSED),
      CUT_MS_MAX,
    ).catch(() => {
      throw new Error(
        `${lines.filter(({ readyState }) => readyState !== WebSocket.CLOSED).length} of ${LINES} lines were still served after ${CUT_MS_MAX / 1_000} s`,
      )
    })
    const grownMb = (await victim.health()).heapMb - before.heapMb
    foiled(grownMb < GROWTH_MB_MAX, `the server kept ${grownMb.toFixed(0)} MB of it`)
    const honest = new WebSocket(address)
    let answers = 0
    honest.on('open', () => honest.send(encodeProbe(1)))
    honest.on('message', () => {
      answers++
    })
    await until('an answer for somebody honest', () => answers === 1)
    honest.close()
    return `all ${LINES} were ended; the next one who asked was answered`
  },
}
