import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { createTestClass, expectOk, openClassAt, startRound } from '../../../server/harness/classroom.ts'
import type { Attack } from '../../attack.ts'

/** Valid actions, to make the recording long. */
const CLICKS = { test: 10, measured: 150 }
const CLICK_EVERY_MS = 53
const REQUESTS = 400
const ABORT_AFTER_MS = 50
const WRITE_MS_MAX = 3_000

export const abortedDownloads: Attack = {
  description: 'the recording of a round is asked for hundreds of times, by somebody who hangs up at once',
  async run({ target: { url }, loadSize, assertFast }) {
    const { instructor, students } = await createTestClass(url, 7)
    const port = Number(new URL(url).port)
    await startRound(instructor, 7)
    for (let seq = 1; seq <= loadSize(CLICKS); seq++) {
      for (const { room } of students)
        room.send('act', { seq, action: { kind: 'set-timeout', timeoutMs: 30_000 + seq } })
      await sleep(CLICK_EVERY_MS)
    }
    await expectOk(instructor.command({ kind: 'end' }))
    const {
      recordings: [recording],
    } = await instructor.first('recordings')
    for (let n = 0; n < REQUESTS; n++) {
      const socket = connect(port, '127.0.0.1').on('error', () => {})
      socket.write(`GET /api/recordings/${recording?.id} HTTP/1.1\r\nHost: here\r\n\r\n`, () =>
        setTimeout(() => socket.destroy(), ABORT_AFTER_MS),
      )
    }
    await sleep(ABORT_AFTER_MS)
    const startedAtMs = performance.now()
    await openClassAt(url)
    const elapsedMs = performance.now() - startedAtMs
    assertFast(elapsedMs < WRITE_MS_MAX, `a teacher waited ${(elapsedMs / 1_000).toFixed(1)} s for a class meanwhile`)
    return `a teacher opened a class meanwhile, in ${elapsedMs.toFixed(0)} ms`
  },
}
