import { setTimeout as sleep } from 'node:timers/promises'
import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { createTestClass, expectOk, retryUntilAdmitted } from '../../../server/harness/classroom.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket } from '../../raw-socket.ts'
import { assertBlocked } from '../../attack.ts'

/** A class of the maximum size runs at ten times normal speed, while its instructor pages resync at the rate limit. */
const STUDENTS = { test: 14, measured: 84 }
const PAGES = INSTRUCTOR_PAGES_MAX - 1
const WARM_UP_MS = { test: 0, measured: 4_000 }
const SNAPSHOT_INTERVAL_MS = 5_000
const RESYNCS = 36
const RESYNC_INTERVAL_MS = 55

export const resyncFlood: Attack = {
  description:
    'somebody opens a large class of their own, and all its instructor views ask for everything again and again',
  isHeavy: true,
  async run({ target, loadSize }) {
    const {
      instructor,
      opened: { code, secret },
    } = await createTestClass(target.url, 0)
    const sockets: RawSocket[] = []
    const join = async (options: Parameters<typeof RawSocket.join>[2]): Promise<RawSocket> => {
      const socket = await RawSocket.join(target.url, code, options)
      socket.answersPings = true
      sockets.push(socket)
      return socket
    }
    for (let n = 0; n < loadSize(STUDENTS); n++) await join({ role: 'student', name: `Seat ${n}` })
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 7, minutes: 5 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await sleep(loadSize(WARM_UP_MS))
    const startMs = performance.now()
    let snapshots = 0
    const instructorViews: RawSocket[] = []
    for (let n = 0; n < PAGES; n++) instructorViews.push(await join({ role: 'instructor', secret, device: `view${n}` }))
    for (let n = 0; n < RESYNCS; n++) {
      for (const socket of instructorViews) socket.send('resync', {})
      for (const socket of instructorViews) snapshots += socket.count('instructorView')
      for (const { received } of sockets) received.length = 0
      await sleep(RESYNC_INTERVAL_MS)
    }
    // Each view may get one snapshot when it opens, one for its first request, and one per interval.
    const allowed = PAGES * (2 + (performance.now() - startMs) / SNAPSHOT_INTERVAL_MS)
    assertBlocked(snapshots <= allowed, `${snapshots} snapshots were sent`)
    for (const socket of sockets) socket.end()
    // All instructor views share one limit on messages, which the flood has used up for a moment.
    await retryUntilAdmitted('the round to end', () => expectOk(instructor.command({ kind: 'end' })))
    return `${PAGES * RESYNCS} times; each instructor view is shown everything once in five seconds`
  },
}
