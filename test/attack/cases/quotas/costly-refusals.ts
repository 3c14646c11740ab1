import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { createTestClass, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawBytes } from '../../msgpack.ts'
import { RawSocket, studentJoinOptions } from '../../raw-socket.ts'

/** A student's burst limit. */
const MESSAGES = 60
const STUDENTS = 8
const RECORD_TYPES = 250

const params = Object.fromEntries(Array.from({ length: 900 }, (_, n) => [`f${n.toString(36)}`, [[]]]))
const steps = [{ do: 'fault', atMs: 0, type: 'crash', params, durationMs: null }]
const command = { kind: 'plan', plan: { format: PLAN_FORMAT, title: 'Wide', missionId: null, seed: null, steps } }

/** Another record of the most recently defined type. */
const REPEAT_RECORD = Buffer.from([0x40, 1])

/** Builds record types unique to this message, each used often enough for the decoder to compile a reader for it. */
function buildRecordTypes(message: number): RawBytes[] {
  return Array.from({ length: RECORD_TYPES }, (_, n) => {
    const field = Buffer.from((message * RECORD_TYPES + n).toString(36).padStart(4, '0'))
    return [Buffer.from([0xd4, 0x72, 0x40, 0x91, 0xa4, ...field, 1]), REPEAT_RECORD, REPEAT_RECORD, REPEAT_RECORD].map(
      bytes => new RawBytes(bytes),
    )
  }).flat()
}

export const costlyRefusals: Attack = {
  description: 'commands that are costly to refuse: hundreds of wrong fields, hundreds of kinds of record',
  isSlow: true,
  async run({ target: { url } }) {
    const {
      instructor,
      opened,
      students: [eve],
    } = await createTestClass(url, 1)
    // The harness checks the bystanders' latency.
    const sockets = await Promise.all(
      Array.from({ length: STUDENTS }, () => RawSocket.join(url, opened.code, studentJoinOptions('Eve', undefined))),
    )
    let sent = 0
    for (const socket of sockets)
      for (let seq = 1; seq <= MESSAGES; seq++) socket.send('command', { seq, command: buildRecordTypes(sent++) })
    await until('all refusals', () => sockets.every(socket => socket.count('nack') === MESSAGES))
    for (const socket of sockets) socket.end()
    for (const [page, expected] of [
      [eve!, /^Only the instructor/],
      [instructor, /at most \d+ fields/],
    ] as const) {
      page.room.send('command', { seq: 1, command })
      const response = await page.answer(1)
      assertBlocked(!response.ok && expected.test(response.reason), `the fields were read: ${JSON.stringify(response)}`)
    }
    return "a student's were refused for who sent them, the instructor's for their number of fields"
  },
}
