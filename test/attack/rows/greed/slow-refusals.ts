import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { classOf, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { Raw } from '../../pack.ts'
import { RawLine, studentAs } from '../../raw-line.ts'

/** A student's burst limit. */
const MESSAGES = 60
const STUDENTS = 8
const KINDS = 250

const params = Object.fromEntries(Array.from({ length: 900 }, (_, n) => [`f${n.toString(36)}`, [[]]]))
const steps = [{ do: 'fault', atMs: 0, type: 'crash', params, durationMs: null }]
const command = { kind: 'plan', plan: { format: PLAN_FORMAT, title: 'Wide', mission: null, seed: null, steps } }

/** Another record of the most recently defined type. */
const AGAIN = Buffer.from([0x40, 1])

/** Builds record types unique to this message, each used often enough for the decoder to compile a reader for it. */
function manyKinds(message: number): Raw[] {
  return Array.from({ length: KINDS }, (_, n) => {
    const field = Buffer.from((message * KINDS + n).toString(36).padStart(4, '0'))
    return [Buffer.from([0xd4, 0x72, 0x40, 0x91, 0xa4, ...field, 1]), AGAIN, AGAIN, AGAIN].map(bytes => new Raw(bytes))
  }).flat()
}

export const slowRefusals: Attack = {
  tried: 'commands that are costly to refuse: hundreds of wrong fields, hundreds of kinds of record',
  long: true,
  async run({ victim: { url } }) {
    const {
      instructor,
      opened,
      students: [eve],
    } = await classOf(url, 1)
    // The harness checks the bystanders' latency.
    const lines = await Promise.all(
      Array.from({ length: STUDENTS }, () => RawLine.join(url, opened.code, studentAs('Eve', undefined))),
    )
    let sent = 0
    for (const line of lines)
      for (let seq = 1; seq <= MESSAGES; seq++) line.send('command', { seq, command: manyKinds(sent++) })
    await until('all refusals', () => lines.every(line => line.count('nack') === MESSAGES))
    for (const line of lines) line.end()
    for (const [page, expected] of [
      [eve!, /^Only the instructor/],
      [instructor, /at most \d+ fields/],
    ] as const) {
      page.room.send('command', { seq: 1, command })
      const answer = await page.answer(1)
      foiled(!answer.ok && expected.test(answer.reason), `the fields were read: ${JSON.stringify(answer)}`)
    }
    return "a student's were refused for who sent them, the instructor's for their number of fields"
  },
}
