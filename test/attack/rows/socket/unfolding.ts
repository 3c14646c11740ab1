import { classOf, done, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { Raw } from '../../pack.ts'
import { frameOf, messageOf, OPCODE, RawLine } from '../../raw-line.ts'

/** The nesting depth, and how often each list occurs in the next. */
const DEEP = 4
const WIDE = 250

/**
 * Builds a "billion laughs" value with MessagePack's reference extension: each list contains the previous one 250
 * times.
 */
function unfolding(depth: number): Buffer {
  const named = Buffer.from([0xd6, 0x69, 0, 0, 0, depth, 0xdc, 0, WIDE])
  if (depth === 0) return Buffer.concat([named, Buffer.alloc(WIDE, 1)])
  const again = Buffer.from([0xd6, 0x70, 0, 0, 0, depth - 1])
  return Buffer.concat([named, unfolding(depth - 1), ...Array.from({ length: WIDE - 1 }, () => again)])
}

export const unfoldingFrame: Attack = {
  tried: 'a message of 6 KB that unfolds to a million million values',
  async run({ another }) {
    const victim = await another()
    const {
      opened: { code },
      instructor,
      students: [ada],
    } = await classOf(victim.url, 1)
    await startRound(instructor, 3)
    const eve = await RawLine.join(victim.url, code, { role: 'student', name: 'Eve' })
    const list = new Raw(unfolding(DEEP))
    for (const body of [
      { seq: 1, action: { kind: 'stand', list } },
      { seq: 2, command: { kind: 'fault', cluster: null, type: 'loss', params: { list }, durationMs: 1 } },
      { seq: 3, list },
    ]) {
      eve.write(frameOf(OPCODE.bytes, messageOf('action' in body ? 'act' : 'command', body)))
    }
    await victim.health().catch(() => {
      throw new Error('the server stands still, for hours')
    })
    await until('an answer', () => eve.isOver || eve.count('nack') === 3)
    await done(ada!.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    foiled(instructor.closed === null, 'the instructor was cut off')
    eve.end()
    return 'refused at once'
  },
}
