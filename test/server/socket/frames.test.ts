import { Protocol } from '@colyseus/core'
import { Packr } from 'msgpackr'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { CLOSE_CODES, JOIN_ERROR_CODES, LESSON_MESSAGE_BYTES_MAX, MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import { ClassSession } from '#server/class/class-session.ts'
import { logger } from '#server/infra/logger.ts'
import { ClassRoom } from '#server/socket/class-room.ts'
import { CheckedSocket } from '#server/socket/checked-socket.ts'
import { encodeFrame, encodeMessage, OPCODE, RawSocket, reserveSeat } from '../../attack/raw-socket.ts'
import {
  createTestClass,
  expectOk,
  joinAt,
  openClassAt,
  removeStudentAt,
  startRound,
  startTestServer,
  until,
} from '../harness/classroom.ts'
import type { TestPage, TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'
import { closeLater } from '../../helpers/cleanup.ts'

let server: TestServer
const sockets: RawSocket[] = []
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterEach(() => {
  vi.restoreAllMocks()
  for (const socket of sockets.splice(0)) socket.end()
})
afterAll(() => server.stop())

async function joinRaw(): Promise<RawSocket> {
  const socket = await RawSocket.join(server.url, (await openClassAt(server.url)).code, {
    role: 'student',
    name: 'Eve',
  })
  sockets.push(socket)
  return socket
}

const frameOf = (type: string, body: Uint8Array): Buffer =>
  encodeFrame(OPCODE.bytes, Buffer.concat([encodeMessage(type), body]))

describe('a message', () => {
  // A page of an earlier version may still send `bet`.
  test.each(['nonsense', 'bet', '*', '_', '__proto__'])(
    'of the unknown type %s gets a nack with its number',
    async type => {
      const [student] = (await createTestClass(server.url, 1)).students
      student!.room.send(type, { seq: 7 })
      expect(await student!.first('nack')).toEqual({ seq: 7, error: { code: 'unknown-message-type' } })
    },
  )

  test('that repeats a record is answered without compiling code', async () => {
    const eve = await joinRaw()
    const compile = vi.spyOn(globalThis, 'Function')
    eve.write(frameOf('act', new Packr().pack({ seq: 1, list: Array.from({ length: 10 }, () => ({ eve: 1 })) })))
    await until('the nack', () => eve.count('nack') === 1)
    expect(compile.mock.calls.flat().join()).not.toContain('eve:')
  })

  test.each([
    ['a map as the key of a map', frameOf('act', Uint8Array.of(0x81, 0x80, 1))],
    ['a second acknowledgement of the join', encodeFrame(OPCODE.bytes, Uint8Array.of(Protocol.JOIN_ROOM))],
    ["Colyseus's own raw bytes", encodeFrame(OPCODE.bytes, Uint8Array.of(Protocol.ROOM_DATA_BYTES, 0xa1, 0x61, 1))],
  ])('with %s closes the connection after the earlier messages, and before the later ones', async (_, frame) => {
    const eve = await joinRaw()
    const ping = frameOf('ping', new Packr().pack({ n: 1 }))
    eve.write(Buffer.concat([ping, frame, ping]))
    await until('the close', () => eve.isClosed)
    expect([eve.closeCode, eve.count('pong')]).toEqual([CLOSE_CODES.flood, 1])
  })
})

describe('a connection', () => {
  test('is charged for the size of a lesson, until it is refused and then closed', async () => {
    const { instructor } = await createTestClass(server.url, 0)
    // The rate limit must not be refilled meanwhile.
    vi.spyOn(performance, 'now').mockReturnValue(performance.now())
    const command = { kind: 'session', text: 'x'.repeat(LESSON_MESSAGE_BYTES_MAX - 100) }
    for (let seq = 1; seq <= 41; seq++) instructor.room.send('command', { seq, command })
    await until('the last reply', () => instructor.closed ?? instructor.all('nack').length === 41)
    const limited = instructor.all('nack').filter(nack => 'error' in nack && nack.error.code === 'too-many-messages')
    expect([limited[0]?.seq, limited.length, instructor.closed?.code]).toEqual([16, 25, CLOSE_CODES.flood])
  })

  test('with more than a megabyte unread has to reconnect if it is a student', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    vi.spyOn(CheckedSocket.prototype, 'bufferedAmount', 'get').mockReturnValue(1024 * 1024 + 1)
    await expectOk(instructor.command({ kind: 'message', student: null, text: 'Hello' }))
    expect((await until('the close', () => students[0]!.closed)).code).toBe(4010)
  })

  test.each(['ping', 'pong'] as const)('is terminated after a flood of %s frames', async kind => {
    const eve = await joinRaw()
    eve.answersPings = true
    eve.write(Buffer.concat(Array.from({ length: 100 }, () => encodeFrame(OPCODE[kind], Buffer.of()))))
    eve.send('ping', { n: 1 })
    await until('the end or a reply', () => eve.ended || eve.count('pong') > 0)
    expect(eve.count('pong')).toBe(0)
  })

  test('is warned if it replaces another that was still open', async () => {
    const { opened, students } = await createTestClass(server.url, 1)
    const { token } = await students[0]!.first('welcome')
    const second = await joinAt(server.url, opened.code, { role: 'student', name: '', token })
    expect(await second.first('notice')).toMatchObject({ reason: { code: 'other-seat-page-closed' } })
  })
})

describe('a bug in the handling of one connection', () => {
  const bug = new Error('bug')
  const fail = (): never => {
    throw bug
  }
  const ping = (eve: TestPage) => {
    eve.room.send('ping', { n: 1 })
    return until('the close', () => eve.closed)
  }
  const join = (eve: TestPage) =>
    expect(joinAt(server.url, eve.room.roomId, { role: 'student', name: 'Late' })).rejects.toBeInstanceOf(Error)
  // Colyseus declares this method as private.
  const room = ClassRoom.prototype as unknown as { sendFullState(): void }

  test.each<[string, () => unknown, (eve: TestPage) => Promise<unknown>]>([
    ['a message', () => vi.spyOn(ClassSession.prototype, 'receive').mockRejectedValueOnce(bug), ping],
    ['a join', () => vi.spyOn(ClassSession.prototype, 'join').mockRejectedValueOnce(bug), join],
    ['a leave', () => vi.spyOn(ClassSession.prototype, 'leave').mockImplementationOnce(fail), eve => eve.leave()],
    ['a request', () => vi.spyOn(ClassSession.prototype, 'checkAdmission').mockImplementationOnce(fail), join],
    [
      'a frame that Colyseus handles',
      () => vi.spyOn(room, 'sendFullState').mockImplementationOnce(fail),
      async eve => {
        const late = await RawSocket.join(server.url, eve.room.roomId, { role: 'student', name: 'Late' })
        late.answersPings = true
        await until('the end', () => late.ended)
      },
    ],
  ])('is logged, and does not stop the round: %s', async (_title, plantBug, provoke) => {
    const { instructor, students } = await createTestClass(server.url, 2)
    await startRound(instructor)
    const log = vi.spyOn(logger, 'error')
    plantBug()
    await provoke(students[0]!)
    await expect.poll(() => log.mock.calls).toMatchObject([[{ err: bug }, expect.any(String)]])
    await expectOk(students[1]!.act({ kind: 'start-election' }))
    await expectOk(instructor.command({ kind: 'end' }))
  })
})

describe('an upgrade', () => {
  test.each([
    ['from another site', 'abcdefghi', 'http://evil.example', 403],
    ['without a well-formed session id', 'short', undefined, 404],
  ])('%s is refused before it reaches a room', async (_title, sessionId, origin, status) => {
    const eve = await RawSocket.open(server.url, { processId: 'p', roomId: 'K7QX2M', sessionId }, origin)
    sockets.push(eve)
    expect(eve.status).toBe(status)
  })
})

describe('a reservation', () => {
  /** The header of a frame that only an instructor may send. */
  const header = encodeFrame(OPCODE.bytes, Buffer.alloc(MESSAGE_BYTES_MAX + 1)).subarray(0, 8)

  test('of a student has a large message refused by its header, before it is buffered', async () => {
    const eve = await joinRaw()
    eve.write(header)
    await until('the close', () => eve.isClosed)
    expect(eve.closeCode).toBe(1009)
  })

  test("that only looks like an instructor's has a large message refused by its header", async () => {
    const { code } = await openClassAt(server.url)
    const emit = vi.spyOn(CheckedSocket.prototype, 'emit')
    closeLater(() => emit.mockRestore())
    const eve = await RawSocket.open(server.url, { processId: 'p', roomId: code, sessionId: 'instructor-123456789' })
    sockets.push(eve)
    eve.write(header)
    await until('the end of the connection', () => eve.ended)
    expect(emit.mock.calls).toContainEqual([
      'error',
      expect.objectContaining({ code: 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH' }),
    ])
  })

  test('is refused if its token has been revoked since', async () => {
    const { opened, students } = await createTestClass(server.url, 1)
    const { token, student } = await students[0]!.first('welcome')
    const reservation = await reserveSeat(server.url, opened.code, { role: 'student', name: '', token })
    await removeStudentAt(server.url, opened, student)
    const late = await RawSocket.open(server.url, reservation)
    sockets.push(late)
    await until('the close', () => late.isClosed)
    const { payload } = late.received.find(frame => frame.payload[0] === Protocol.ERROR)!
    expect(payload.readUInt16LE(2)).toBe(JOIN_ERROR_CODES.badToken)
  })
})
