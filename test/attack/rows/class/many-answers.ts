import { setTimeout as rest } from 'node:timers/promises'
import { classOf, done, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawLine, studentAs } from '../../raw-line.ts'

/** After this many answers the student reconnects with the same token. */
const ANSWERS = 60
const LINES = 4
const FOR_MS = 4_000
const WAIT_MS_MAX = 2_500

export const manyAnswers: Attack = {
  tried: 'a student answers the question of a debrief thousands of times, on one line after the other',
  async run({ another }) {
    const victim = await another()
    const { url } = victim
    // Allow as many answers as a whole class could send.
    await victim.liftRateLimits()
    const {
      instructor,
      students,
      opened: { code },
    } = await classOf(url, 20)
    await startRound(instructor, 5)
    await done(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await done(instructor.command({ kind: 'ask', text: 'Who led?', options: ['A', 'B'] }))
    const { token } = await students[0]!.first('welcome')
    const endMs = performance.now() + FOR_MS
    let seq = 0
    await Promise.all(
      Array.from({ length: LINES }, async () => {
        while (performance.now() < endMs) {
          // The connections of one student displace each other.
          const line = await RawLine.join(url, code, studentAs('Eve', token)).catch(() => null)
          for (let n = 0; n < ANSWERS; n++)
            line?.send('answer', { seq: ++seq, question: 1, option: n % 2, confidence: 50 })
          await rest(20)
          line?.end()
        }
      }),
    )
    const beganMs = performance.now()
    await done(instructor.command({ kind: 'close-question' }))
    const waitedMs = performance.now() - beganMs
    foiled(waitedMs < WAIT_MS_MAX, `the instructor waited ${(waitedMs / 1_000).toFixed(1)} s to close it`)
    return `${seq} answers were sent; the instructor closed the question in ${waitedMs.toFixed(0)} ms`
  },
}
