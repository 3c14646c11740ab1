import { setTimeout as rest } from 'node:timers/promises'
import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { classOf, done } from '../../../server/harness/classroom.ts'
import type { Attack } from '../../attack.ts'
import { RawLine } from '../../raw-line.ts'

/** A class of the maximum size runs at ten times normal speed, while its instructor pages resync at the rate limit. */
const STUDENTS = 84
const PAGES = INSTRUCTOR_PAGES_MAX - 1
const PLAYED_MS = 4_000
const RESYNCS = 36
const RESYNC_INTERVAL_MS = 55

export const everythingAgain: Attack = {
  tried: 'somebody opens a large class of their own, and all its cockpits ask for everything again and again',
  async run({ victim }) {
    const {
      instructor,
      opened: { code, secret },
    } = await classOf(victim.url, 0)
    const lines: RawLine[] = []
    const join = async (options: Parameters<typeof RawLine.join>[2]): Promise<RawLine> => {
      const line = await RawLine.join(victim.url, code, options)
      line.answersPings = true
      lines.push(line)
      return line
    }
    for (let n = 0; n < STUDENTS; n++) await join({ role: 'student', name: `Seat ${n}` })
    await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L3', clusterSize: 7, minutes: 5 }))
    await done(instructor.command({ kind: 'brief' }))
    await done(instructor.command({ kind: 'start', chaos: true }))
    await done(instructor.command({ kind: 'speed', speed: 10 }))
    await rest(PLAYED_MS)
    const instructorViews: RawLine[] = []
    for (let n = 0; n < PAGES; n++) instructorViews.push(await join({ role: 'host', secret, device: `cockpit${n}` }))
    for (let n = 0; n < RESYNCS; n++) {
      for (const one of instructorViews) one.send('resync', {})
      for (const { heard } of lines) heard.length = 0
      await rest(RESYNC_INTERVAL_MS)
    }
    // The harness checks the bystanders' latency.
    await victim.health()
    await done(instructor.command({ kind: 'end' }))
    for (const line of lines) line.end()
    return `${PAGES * RESYNCS} times; each cockpit is shown everything once in five seconds`
  },
}
