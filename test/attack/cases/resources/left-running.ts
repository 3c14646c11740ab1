import { setTimeout as sleep } from 'node:timers/promises'
import { createTestClass, expectOk, joinAt, until } from '../../../server/harness/classroom.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const HEAP_MB = 140
const CLASSES = 4
const STUDENTS = 84
/** Every abandoned round has paused by then. */
const PAUSED_MS_MAX = 100_000
const CHECK_INTERVAL_MS = 5_000
/** Most memory that the abandoned rounds may retain. */
const RETAINED_MB_MAX = 20

export const leftRunning: Attack = {
  description: `the longest and fastest rounds are started and left, on a heap of ${HEAP_MB} MB`,
  isSlow: true,
  async run({ startServer }) {
    const first = await startServer({ heapMb: HEAP_MB })
    const before = await first.health()
    const abandoned: CreatedClass[] = []
    const lesson = await createTestClass(first.url, 40)
    await expectOk(lesson.instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 }))
    await expectOk(lesson.instructor.command({ kind: 'brief' }))
    await expectOk(lesson.instructor.command({ kind: 'start', chaos: true }))
    for (let n = 0; n < CLASSES; n++) {
      const { opened, instructor, students } = await createTestClass(first.url, STUDENTS)
      await expectOk(
        instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: 7, minutes: 10 }),
      )
      await expectOk(instructor.command({ kind: 'brief' }))
      await Promise.all(students.map(page => page.leave()))
      await expectOk(instructor.command({ kind: 'start', chaos: false }))
      await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
      await instructor.leave()
      abandoned.push(opened)
    }
    let peakMb = 0
    for (let ms = 0; ms < PAUSED_MS_MAX; ms += CHECK_INTERVAL_MS) {
      await sleep(CHECK_INTERVAL_MS)
      peakMb = Math.max(peakMb, (await first.health()).heapMb)
    }
    const retainedMb = (await first.health()).heapMb - before.heapMb
    assertBlocked(retainedMb < RETAINED_MB_MAX, `rounds without anybody kept ${retainedMb.toFixed(0)} MB`)
    assertBlocked(!lesson.instructor.lobby.paused, 'a lesson of the same network was paused')
    await first.end()

    const second = await startServer({ folder: first.folder, heapMb: HEAP_MB })
    const instructors = await Promise.all(
      abandoned.map(({ code, secret }) => joinAt(second.url, code, { role: 'instructor', secret })),
    )
    const teacher = await joinAt(second.url, lesson.opened.code, { role: 'instructor', secret: lesson.opened.secret })
    await until('each round, or why not', () =>
      instructors.every(({ lobby }) => lobby.loadState === 'no-room' || Boolean(lobby.pauseReason)),
    )
    await until('the lesson', () => Boolean(teacher.lobby.pauseReason))
    await expectOk(teacher.command({ kind: 'resume' }))
    const deferredCount = instructors.filter(({ lobby }) => lobby.loadState === 'no-room').length
    return `the server held ${peakMb.toFixed(0)} MB at most, and kept ${retainedMb.toFixed(0)} MB for them; a lesson went on, after a restart too, and ${deferredCount} of ${CLASSES} were told to wait`
  },
}
