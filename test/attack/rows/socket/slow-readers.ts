import { classOf, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { frameOf, OPCODE, placeAt, RawLine } from '../../raw-line.ts'

/** Pongs stay within the rate limit, so that the server must disconnect these pages for not reading. */
const READERS = 12
const RESYNC_INTERVAL_MS = 55
const LIFE_EVERY = 18
const LOOK_AFTER_MS = 4_000
/** The server pings every 3 s and tolerates two missed pongs. */
const CUT_MS_MAX = 14_000
const HELD_MB_MAX = 150
const GROWTH_MB_MAX = 30

export const slowReaders: Attack = {
  tried: 'pages ask for everything and read nothing, but send signs of life',
  async run({ victim }) {
    const { url } = victim
    const {
      opened: { code, secret },
      instructor,
    } = await classOf(url, 0)
    const before = await victim.health()
    const beganMs = performance.now()
    const lines: RawLine[] = []
    for (let n = 0; n < READERS; n++) {
      const options =
        n % 4 === 0
          ? ({ role: 'host', secret, device: `slow${n}` } as const)
          : ({ role: 'student', name: `Slow ${n}` } as const)
      // Every third page never acknowledges its join, so the server would queue its messages.
      const line =
        n % 3 === 0
          ? await RawLine.open(url, await placeAt(url, code, options))
          : await RawLine.join(url, code, options)
      line.socket.pause()
      lines.push(line)
    }
    await startRound(instructor, 7)
    let turn = 0
    const resyncTimer = setInterval(() => {
      turn++
      for (const line of lines) {
        line.send('resync', {})
        if (turn % LIFE_EVERY === 0) line.write(frameOf(OPCODE.pong, Buffer.alloc(0)))
      }
    }, RESYNC_INTERVAL_MS)
    // Measure while most of them are still connected.
    await new Promise(wake => {
      setTimeout(wake, LOOK_AFTER_MS)
    })
    const heldMb = (await victim.health()).heapMb - before.heapMb
    // A socket that never reads learns of the disconnect when a write fails.
    await until('the slow readers to be cut off', () => lines.every(({ ended }) => ended), CUT_MS_MAX)
      .catch(() => {
        throw new Error(
          `${lines.filter(({ ended }) => !ended).length} of ${READERS} were still served after ${CUT_MS_MAX / 1_000} s`,
        )
      })
      .finally(() => clearInterval(resyncTimer))
    const tookS = (performance.now() - beganMs) / 1_000
    const grownMb = (await victim.health()).heapMb - before.heapMb
    for (const line of lines) line.end()
    foiled(heldMb < HELD_MB_MAX, `the server held ${heldMb.toFixed(0)} MB for them`)
    foiled(grownMb < GROWTH_MB_MAX, `the server kept ${grownMb.toFixed(0)} MB for them`)
    foiled(instructor.closed === null, 'their instructor was cut off with them')
    return `all ${READERS} were cut off within ${tookS.toFixed(0)} s; the server held ${heldMb.toFixed(0)} MB for them`
  },
}
