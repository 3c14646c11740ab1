import { setTimeout as sleep } from 'node:timers/promises'
import { createTestClass, expectOk, startRound, until } from '../../../server/harness/classroom.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket, studentJoinOptions } from '../../raw-socket.ts'

/** After this many answers the student reconnects with the same token. */
const ANSWERS_PER_CONNECTION = 60
const CONNECTIONS = 4
const DURATION_MS = { test: 500, measured: 4_000 }
const WAIT_MS_MAX = 2_500

export const manyAnswers: Attack = {
  description: 'a student answers the question of a debrief thousands of times, on one line after the other',
  isHeavy: true,
  async run({ startServer, loadSize, assertFast }) {
    // Allow as many answers as a whole class could send.
    const { url } = await startServer({ hasRateLimits: false })
    const {
      instructor,
      students,
      opened: { code },
    } = await createTestClass(url, 20)
    await startRound(instructor, 5)
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'ask', text: 'Who led?', options: ['A', 'B'] }))
    const { token } = await students[0]!.first('welcome')
    const endMs = performance.now() + loadSize(DURATION_MS)
    let seq = 0
    await Promise.all(
      Array.from({ length: CONNECTIONS }, async () => {
        while (performance.now() < endMs) {
          // The connections of one student displace each other.
          const socket = await RawSocket.join(url, code, studentJoinOptions('Eve', token)).catch(() => null)
          for (let n = 0; n < ANSWERS_PER_CONNECTION; n++)
            socket?.send('answer', { seq: ++seq, question: 1, option: n % 2, confidence: 50 })
          await sleep(20)
          socket?.end()
        }
      }),
    )
    const startedAtMs = performance.now()
    await expectOk(instructor.command({ kind: 'close-question' }))
    const waitedMs = performance.now() - startedAtMs
    assertFast(waitedMs < WAIT_MS_MAX, `the instructor waited ${(waitedMs / 1_000).toFixed(1)} s to close it`)
    return `${seq} answers were sent; the instructor closed the question in ${waitedMs.toFixed(0)} ms`
  },
}
