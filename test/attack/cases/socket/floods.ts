import { Protocol } from '@colyseus/core'
import { CLOSE_CODES } from '#shared/wire/messages.ts'
import { createTestClass, startRound, until, textOf } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeFrame, encodeMessage, OPCODE, RawSocket, studentJoinOptions } from '../../raw-socket.ts'

const FRAMES_PER_WAVE = 5_000
const WAVES = 40
const MESSAGES_UNTIL_WARNING = 90

const repeatFrame = (frame: Buffer): Buffer => Buffer.concat(Array.from({ length: FRAMES_PER_WAVE }, () => frame))
/** Kinds of flood. Each takes a different path through the server. */
const FLOODS: { readonly [kind: string]: Buffer } = {
  messages: repeatFrame(encodeFrame(OPCODE.bytes, encodeMessage('ping', { n: 1 }))),
  'unreadable messages': repeatFrame(encodeFrame(OPCODE.bytes, encodeMessage('act', { seq: 'x' }))),
  heartbeats: repeatFrame(encodeFrame(OPCODE.bytes, Buffer.from([Protocol.PING]))),
  greetings: repeatFrame(encodeFrame(OPCODE.bytes, Buffer.from([Protocol.JOIN_ROOM]))),
  'pings of the socket': repeatFrame(encodeFrame(OPCODE.ping, Buffer.alloc(125, 7))),
  'pongs that nobody asked for': repeatFrame(encodeFrame(OPCODE.pong, Buffer.alloc(125, 7))),
}

export const floods: Attack = {
  description: 'floods of six kinds, by pages that do not care to be closed',
  async run({ target }) {
    const { url } = target
    const {
      opened: { code },
      instructor,
      students: [clumsy],
    } = await createTestClass(url, 1)
    await startRound(instructor, 3)
    for (let n = 1; n <= MESSAGES_UNTIL_WARNING; n++) clumsy!.room.send('ping', { n })
    await clumsy!.first('nack', nack => textOf(nack) === textOf({ code: 'too-many-messages' }))
    assertBlocked(clumsy!.closed === null, 'the first message too many closed the line, without a warning')
    for (let n = 1; n <= MESSAGES_UNTIL_WARNING * 5; n++) clumsy!.room.send('ping', { n })
    assertBlocked(
      (await until('the line to be closed', () => clumsy!.closed)).code === CLOSE_CODES.flood,
      'the page was not told why it was closed',
    )
    const before = await target.health()
    let token: string | undefined
    for (const [kind, wave] of Object.entries(FLOODS)) {
      const eve = await RawSocket.join(url, code, studentJoinOptions('Eve', token))
      token ??= await until('the seat', () => eve.token)
      // Stop reading, so that the server has to buffer its responses.
      eve.socket.pause()
      for (let n = 0; n < WAVES && !eve.ended; n++) {
        eve.write(wave)
        await new Promise(resolve => {
          setTimeout(resolve, 10)
        })
      }
      eve.socket.resume()
      await until(`an end of ${kind}`, () => eve.isClosed).catch(() => {
        throw new Error(`${(FRAMES_PER_WAVE * WAVES).toLocaleString('en')} ${kind} were taken`)
      })
      eve.end()
    }
    const growthMb = (await target.health()).heapMb - before.heapMb
    assertBlocked(growthMb < 30, `the server kept ${growthMb.toFixed(0)} MB of it`)
    return 'warned first, then cut off, whatever came'
  },
}
