import { connect } from 'node:net'
import { setTimeout as rest } from 'node:timers/promises'
import { classOf, done, openAt, startRound } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Valid actions, to make the recording long. */
const CLICKS = 150
const CLICK_EVERY_MS = 53
const REQUESTS = 400
const HANGS_UP_AFTER_MS = 50
const WRITE_MS_MAX = 3_000

export const hungUp: Attack = {
  tried: 'the recording of a round is asked for hundreds of times, by somebody who hangs up at once',
  async run({ victim: { url } }) {
    const { instructor, students } = await classOf(url, 7)
    const port = Number(new URL(url).port)
    await startRound(instructor, 7)
    for (let seq = 1; seq <= CLICKS; seq++) {
      for (const { room } of students)
        room.send('act', { seq, action: { kind: 'set-timeout', timeoutMs: 30_000 + seq } })
      await rest(CLICK_EVERY_MS)
    }
    await done(instructor.command({ kind: 'end' }))
    const {
      recordings: [recording],
    } = await instructor.first('recordings')
    for (let n = 0; n < REQUESTS; n++) {
      const line = connect(port, '127.0.0.1').on('error', () => {})
      line.write(`GET /api/recordings/${recording?.id} HTTP/1.1\r\nHost: here\r\n\r\n`, () =>
        setTimeout(() => line.destroy(), HANGS_UP_AFTER_MS),
      )
    }
    await rest(HANGS_UP_AFTER_MS)
    const beganMs = performance.now()
    await openAt(url)
    const tookMs = performance.now() - beganMs
    foiled(tookMs < WRITE_MS_MAX, `a teacher waited ${(tookMs / 1_000).toFixed(1)} s for a class meanwhile`)
    return `a teacher opened a class meanwhile, in ${tookMs.toFixed(0)} ms`
  },
}
