import { Protocol } from '@colyseus/core'
import { CLOSE_CODES } from '#shared/wire/messages.ts'
import { classOf, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { frameOf, messageOf, OPCODE, RawLine, studentAs } from '../../raw-line.ts'

const AT_ONCE = 5_000
const WAVES = 40
const WARNED_BY = 90

const many = (frame: Buffer): Buffer => Buffer.concat(Array.from({ length: AT_ONCE }, () => frame))
/** Kinds of flood. Each takes a different path through the server. */
const FLOODS: { readonly [of: string]: Buffer } = {
  messages: many(frameOf(OPCODE.bytes, messageOf('ping', { n: 1 }))),
  'unreadable messages': many(frameOf(OPCODE.bytes, messageOf('act', { seq: 'x' }))),
  beats: many(frameOf(OPCODE.bytes, Buffer.from([Protocol.PING]))),
  greetings: many(frameOf(OPCODE.bytes, Buffer.from([Protocol.JOIN_ROOM]))),
  'pings of the socket': many(frameOf(OPCODE.ping, Buffer.alloc(125, 7))),
  'pongs that nobody asked for': many(frameOf(OPCODE.pong, Buffer.alloc(125, 7))),
}

export const floods: Attack = {
  tried: 'floods of six kinds, by pages that do not care to be closed',
  async run({ victim }) {
    const { url } = victim
    const {
      opened: { code },
      instructor,
      students: [clumsy],
    } = await classOf(url, 1)
    await startRound(instructor, 3)
    for (let n = 1; n <= WARNED_BY; n++) clumsy!.room.send('ping', { n })
    await clumsy!.first('nack', ({ reason }) => reason === 'Too many messages at once. Slow down.')
    foiled(clumsy!.closed === null, 'the first message too many closed the line, without a warning')
    for (let n = 1; n <= WARNED_BY * 5; n++) clumsy!.room.send('ping', { n })
    foiled(
      (await until('the line to be closed', () => clumsy!.closed)).code === CLOSE_CODES.flood,
      'the page was not told why it was closed',
    )
    const before = await victim.health()
    let token: string | undefined
    for (const [of, wave] of Object.entries(FLOODS)) {
      const eve = await RawLine.join(url, code, studentAs('Eve', token))
      token ??= await until('the seat', () => eve.token)
      // Stop reading, so that the server has to buffer its responses.
      eve.socket.pause()
      for (let n = 0; n < WAVES && !eve.ended; n++) {
        eve.write(wave)
        await new Promise(wake => {
          setTimeout(wake, 10)
        })
      }
      eve.socket.resume()
      await until(`an end of ${of}`, () => eve.isOver).catch(() => {
        throw new Error(`${(AT_ONCE * WAVES).toLocaleString('en')} ${of} were taken`)
      })
      eve.end()
    }
    const grownMb = (await victim.health()).heapMb - before.heapMb
    foiled(grownMb < 30, `the server kept ${grownMb.toFixed(0)} MB of it`)
    return 'warned first, then cut off, whatever came'
  },
}
