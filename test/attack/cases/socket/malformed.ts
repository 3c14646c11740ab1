import { connect } from 'node:net'
import { MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeFrame, encodeMessage, OPCODE, RawSocket, studentJoinOptions } from '../../raw-socket.ts'

const message = encodeMessage('ping', { n: 1 })
/** Invalid frames, each with the close code that it must cause. Null accepts any code. */
const FRAMES: { readonly [description: string]: [bytes: Buffer, code: number | null] } = {
  'too long a message': [encodeFrame(OPCODE.bytes, Buffer.alloc(MESSAGE_BYTES_MAX + 1, 13)), 1009],
  'a length of 2^63': [Buffer.from([0x82, 0xff, 0x7f, 255, 255, 255, 255, 255, 255, 255, 0, 0, 0, 0]), 1009],
  'endless parts': [
    Buffer.concat([
      encodeFrame(OPCODE.bytes, message, OPCODE.bytes),
      ...Array.from({ length: 9 }, () => encodeFrame(OPCODE.more, Buffer.alloc(1_000), OPCODE.more)),
    ]),
    1009,
  ],
  'no mask': [Buffer.concat([Buffer.from([0x82, message.length]), message]), 1002],
  'a compressed frame': [encodeFrame(OPCODE.bytes, message, 0xc2), 1002],
  'an unknown kind of frame': [encodeFrame(5, message), 1002],
  'a part of nothing': [encodeFrame(OPCODE.more, message), 1002],
  'a ping in parts': [encodeFrame(OPCODE.ping, message, OPCODE.ping), 1002],
  'a ping too long': [encodeFrame(OPCODE.ping, Buffer.alloc(126)), 1002],
  'a close without a reason to be': [encodeFrame(OPCODE.close, Buffer.from([3, 237])), 1002],
  'text that is none': [encodeFrame(OPCODE.text, Buffer.from([0xc3, 0x28])), 1007],
  text: [encodeFrame(OPCODE.text, Buffer.from('{"type":"act"}')), 4102],
  'an empty frame': [encodeFrame(OPCODE.bytes, Buffer.alloc(0)), 4102],
  'half a message': [encodeFrame(OPCODE.bytes, message.subarray(0, 9)), null],
  'lists within lists': [
    encodeFrame(OPCODE.bytes, Buffer.concat([encodeMessage('act'), Buffer.alloc(8_000, 0x91)])),
    null,
  ],
  'a list of 4 billion': [
    encodeFrame(OPCODE.bytes, Buffer.concat([encodeMessage('act'), Buffer.from([0xdd, 255, 255, 255, 255, 1])])),
    null,
  ],
}
const HTTP: { readonly [description: string]: string } = {
  noise: '\u0000\u0001\u0002 netsplit\r\n\r\n',
  'a head without end': `GET / HTTP/1.1\r\nHost: a\r\n${'X-A: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\r\n'.repeat(2_000)}`,
  'two lengths': 'POST /api/classes HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\nContent-Length: 6\r\n\r\nhello',
  'a length and parts':
    'POST /api/classes HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n',
}

/** Sends raw bytes and resolves to the response once the server closes the connection. */
function sendRaw(url: string, bytes: string): Promise<string> {
  const { hostname, port } = new URL(url)
  const socket = connect(Number(port), hostname)
  let text = ''
  socket.on('data', (chunk: Buffer) => {
    text += chunk.toString('latin1')
  })
  socket.write(bytes, 'latin1')
  return new Promise(resolve => {
    socket.on('error', () => resolve(text)).on('close', () => resolve(text))
  })
}

export const malformed: Attack = {
  description: 'frames and requests that are too long or malformed',
  async run({ target: { url } }) {
    const {
      opened: { code },
      instructor,
      students: [ada],
    } = await createTestClass(url, 1)
    await startRound(instructor, 3)
    let token: string | undefined
    for (const [description, [bytes, expected]] of Object.entries(FRAMES)) {
      const eve = await RawSocket.join(url, code, studentJoinOptions('Eve', token))
      token ??= await until('the seat', () => eve.token)
      eve.write(bytes)
      await until('the line to end', () => eve.isClosed).catch(() => {
        throw new Error(`a line with ${description} stands`)
      })
      assertBlocked(expected === null || eve.closeCode === expected, `${description} was closed with ${eve.closeCode}`)
      eve.end()
    }
    for (const [description, bytes] of Object.entries(HTTP))
      assertBlocked(/^HTTP\/1\.1 4\d\d /.test(await sendRaw(url, bytes)), `${description} was not refused`)
    await expectOk(ada!.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    return `each of ${Object.keys(FRAMES).length} frames ended its own line alone; ${Object.keys(HTTP).length} requests were refused`
  },
}
