import { setTimeout as sleep } from 'node:timers/promises'
import { createTestClass, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeFrame, OPCODE, reserveSeat, RawSocket } from '../../raw-socket.ts'

/** Pongs stay within the rate limit, so that the server must disconnect these pages for not reading. */
const READERS = 12
const RESYNC_INTERVAL_MS = 55
const TICKS_PER_PONG = 18
const MEASURE_INTERVAL_MS = 1_000
const MEASUREMENTS_MAX = 60
/** The server pings every 3 s and tolerates two missed pongs. */
const DISCONNECT_MS_MAX = 18_000
const HELD_MB_MAX = 150
const GROWTH_MB_MAX = 30

export const slowReaders: Attack = {
  description: 'pages ask for everything and read nothing, but send signs of life',
  waitsForTimeouts: true,
  async run({ target, assertFast }) {
    const { url } = target
    const {
      opened: { code, secret },
      instructor,
    } = await createTestClass(url, 0)
    const before = await target.health()
    const startedAtMs = performance.now()
    const sockets: RawSocket[] = []
    for (let n = 0; n < READERS; n++) {
      const options =
        n % 4 === 0
          ? ({ role: 'instructor', secret, device: `slow${n}` } as const)
          : ({ role: 'student', name: `Slow ${n}` } as const)
      // Every third page never acknowledges its join, so the server would queue its messages.
      const socket =
        n % 3 === 0
          ? await RawSocket.open(url, await reserveSeat(url, code, options))
          : await RawSocket.join(url, code, options)
      socket.socket.pause()
      sockets.push(socket)
    }
    await startRound(instructor, 7)
    let tick = 0
    const resyncTimer = setInterval(() => {
      tick++
      for (const socket of sockets) {
        socket.send('resync', {})
        if (tick % TICKS_PER_PONG === 0) socket.write(encodeFrame(OPCODE.pong, Buffer.alloc(0)))
      }
    }, RESYNC_INTERVAL_MS)
    // A socket that never reads learns of the disconnect when a write fails.
    const servedCount = (): number => sockets.filter(({ ended }) => !ended).length
    let heldMb = 0
    try {
      for (let n = 0; n < MEASUREMENTS_MAX && servedCount() > 0; n++) {
        await sleep(MEASURE_INTERVAL_MS)
        heldMb = Math.max(heldMb, (await target.health()).heapMb - before.heapMb)
      }
    } finally {
      clearInterval(resyncTimer)
    }
    assertBlocked(servedCount() === 0, `${servedCount()} of ${READERS} were never cut off`)
    const tookS = (performance.now() - startedAtMs) / 1_000
    const growthMb = (await target.health()).heapMb - before.heapMb
    for (const socket of sockets) socket.end()
    assertFast(tookS * 1_000 < DISCONNECT_MS_MAX, `they were served for ${tookS.toFixed(0)} s`)
    assertBlocked(heldMb < HELD_MB_MAX, `the server held ${heldMb.toFixed(0)} MB for them`)
    assertBlocked(growthMb < GROWTH_MB_MAX, `the server kept ${growthMb.toFixed(0)} MB for them`)
    assertBlocked(instructor.closed === null, 'their instructor was cut off with them')
    return `all ${READERS} were cut off within ${tookS.toFixed(0)} s; the server held ${heldMb.toFixed(0)} MB for them`
  },
}
