import { createTestClass, expectOk, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawBytes } from '../../msgpack.ts'
import { encodeFrame, encodeMessage, OPCODE, RawSocket } from '../../raw-socket.ts'

/** The nesting depth, and how often each list occurs in the next. */
const DEPTH = 4
const FAN_OUT = 250

/**
 * Builds a "billion laughs" value with MessagePack's reference extension: each list contains the previous one 250
 * times.
 */
function buildNestedLists(depth: number): Buffer {
  const definition = Buffer.from([0xd6, 0x69, 0, 0, 0, depth, 0xdc, 0, FAN_OUT])
  if (depth === 0) return Buffer.concat([definition, Buffer.alloc(FAN_OUT, 1)])
  const reference = Buffer.from([0xd6, 0x70, 0, 0, 0, depth - 1])
  return Buffer.concat([
    definition,
    buildNestedLists(depth - 1),
    ...Array.from({ length: FAN_OUT - 1 }, () => reference),
  ])
}

export const expansionBomb: Attack = {
  description: 'a message of 6 KB that unfolds to a million million values',
  async run({ target }) {
    const {
      opened: { code },
      instructor,
      students: [ada],
    } = await createTestClass(target.url, 1)
    await startRound(instructor, 3)
    const eve = await RawSocket.join(target.url, code, { role: 'student', name: 'Eve' })
    const list = new RawBytes(buildNestedLists(DEPTH))
    for (const body of [
      { seq: 1, action: { kind: 'start-election', list } },
      { seq: 2, command: { kind: 'fault', cluster: null, type: 'loss', params: { list }, durationMs: 1 } },
      { seq: 3, list },
    ]) {
      eve.write(encodeFrame(OPCODE.bytes, encodeMessage('action' in body ? 'act' : 'command', body)))
    }
    await target.health().catch(() => {
      throw new Error('the server stands still, for hours')
    })
    await until('an answer', () => eve.isClosed || eve.count('nack') === 3)
    await expectOk(ada!.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    assertBlocked(instructor.closed === null, 'the instructor was cut off')
    eve.end()
    return 'refused at once'
  },
}
