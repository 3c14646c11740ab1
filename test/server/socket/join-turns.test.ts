import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { ClassSession } from '#server/class/class-session.ts'
import { CONCURRENT_JOINS_MAX, JoinTurns } from '#server/socket/join-turns.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { OPCODE, RawSocket, reserveSeat } from '../../attack/raw-socket.ts'
import { joinAt, openClassAt, startTestServer, until } from '../harness/classroom.ts'
import { createTestSession } from '../harness/session.ts'
import { memoryStore } from '../store/memory.ts'

const never = (): boolean => false

describe('JoinTurns', () => {
  test('starts one join per turn of the event loop, and lets classes take turns', async () => {
    const started: string[] = []
    const enqueue = (turns: JoinTurns, name: string) => turns.run(never, async () => started.push(name))
    const [flooded, other] = [new JoinTurns(), new JoinTurns()]
    const all = [...Array.from({ length: 100 }, () => enqueue(flooded, 'flooded')), enqueue(other, 'other')]
    for (let turn = 0; turn < 10; turn++) await nextTurn()
    expect(started.length).toBeLessThanOrEqual(10)
    await Promise.all(all)
    expect(started.indexOf('other')).toBe(1)
  })

  test("limits a class's joins in progress without delaying other classes, and frees the place of a failed one", async () => {
    const slow = new JoinTurns()
    const failures: ((error: Error) => void)[] = []
    const hang = () => new Promise((_resolve, reject) => void failures.push(reject))
    for (let n = 0; n < CONCURRENT_JOINS_MAX + 2; n++) slow.run(never, hang).catch(() => {})
    const other = new JoinTurns()
    const serveOther = async (): Promise<void> => {
      for (let n = 0; n < 2 * CONCURRENT_JOINS_MAX; n++) expect(await other.run(never, async () => n)).toBe(n)
    }
    await serveOther()
    expect(failures).toHaveLength(CONCURRENT_JOINS_MAX)
    failures[0]!(new Error('refused'))
    await serveOther()
    expect(failures).toHaveLength(CONCURRENT_JOINS_MAX + 1)
  })
})

describe('an abandoned join', () => {
  test("is dropped while it waits for its turn, which an instructor's join does not", async () => {
    const server = await startTestServer({ store: memoryStore() })
    onTestFinished(() => server.stop())
    const { code, secret } = await openClassAt(server.url)
    const finishers: (() => void)[] = []
    const join = vi.spyOn(ClassSession.prototype, 'join')
    onTestFinished(() => join.mockRestore())
    const open = async (name: string): Promise<RawSocket> => {
      const socket = await RawSocket.open(server.url, await reserveSeat(server.url, code, { role: 'student', name }))
      socket.answersPings = true
      onTestFinished(() => socket.end())
      return socket
    }
    for (let n = 0; n < CONCURRENT_JOINS_MAX; n++)
      join.mockImplementationOnce(
        () => new Promise(resolve => void finishers.push(() => resolve({ role: 'student', id: `slow ${n}` }))),
      )
    await Promise.all(Array.from({ length: CONCURRENT_JOINS_MAX }, (_, n) => open(`Slow ${n}`)))
    await until('the slow joins', () => finishers.length === CONCURRENT_JOINS_MAX)
    ;(await open('Gone')).end()
    const patient = await open('Patient')
    await joinAt(server.url, code, { role: 'instructor', secret })
    for (const finish of finishers) finish()
    await until('the last join', () => patient.received.some(({ opcode }) => opcode === OPCODE.bytes))
    expect(join.mock.calls.slice(CONCURRENT_JOINS_MAX).map(([options]) => options)).toMatchObject([
      { role: 'instructor' },
      { name: 'Patient' },
    ])
  })

  test('adds no student if its connection closes after its turn has come', async () => {
    const session = await createTestSession()
    const page = { send() {}, close() {}, isClosed: () => true }
    await expect(session.join({ role: 'student', name: 'Gone' }, page)).rejects.toMatchObject({
      code: JOIN_ERROR_CODES.unavailable,
    })
    expect(session.record.students).toEqual([])
  })
})
