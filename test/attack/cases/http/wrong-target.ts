import { createTestClass, expectOk, factsOf, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { reserveSeat, RawSocket } from '../../raw-socket.ts'

export const wrongTarget: Attack = {
  description: "messages for another's seat, and for another class",
  async run({ target: { url } }) {
    const {
      opened,
      instructor,
      students: [eve, ada],
    } = await createTestClass(url, 2)
    const other = await createTestClass(url, 1)
    await startRound(instructor, 3)
    const { student, token } = await ada!.first('welcome')
    const targetFields = [
      { seat: 1 },
      { node: 'B' },
      { student },
      { cluster: 0 },
      { author: `student:${student}` },
      { token },
    ]
    for (const [index, field] of targetFields.entries()) {
      // Put the field both beside the action and inside it.
      eve!.room.send('act', { seq: 100 + index, action: { kind: 'set-timeout', timeoutMs: 55_000 }, ...field })
      eve!.room.send('act', { seq: 200 + index, action: { kind: 'set-timeout', timeoutMs: 55_000, ...field } })
      for (const seq of [100 + index, 200 + index])
        assertBlocked(!(await eve!.answer(seq)).ok, `a message with ${Object.keys(field)[0]} in it was done`)
    }
    const isRefused = (joining: Promise<unknown>): Promise<boolean> =>
      joining.then(
        () => false,
        () => true,
      )
    assertBlocked(
      await isRefused(joinAt(url, other.opened.code, { role: 'student', name: 'Eve', token })),
      'a token opened a seat of another class',
    )
    assertBlocked(
      await isRefused(joinAt(url, other.opened.code, { role: 'instructor', secret: opened.secret })),
      'a secret opened another class',
    )
    // Use a reservation for one class to connect to the other.
    const reservation = await reserveSeat(url, opened.code, { role: 'student', name: 'Eve 2' })
    const socket = await RawSocket.open(url, { ...reservation, roomId: other.opened.code })
    await until('that line to end', () => socket.isClosed)
    await expectOk(eve!.act({ kind: 'set-timeout', timeoutMs: 44_000 }, 300))
    const acted = await until('what was done', () => {
      const nodes = factsOf(instructor, 0).flatMap(fact =>
        fact.kind === 'acted' && fact.rule === null ? [fact.node] : [],
      )
      return nodes.length > 0 ? nodes : null
    })
    assertBlocked(acted.join() === 'A', `nodes that acted: ${acted.join()}`)
    assertBlocked(other.instructor.lobby.here === 1 && other.instructor.closed === null, 'the other class noticed')
    return `${targetFields.length * 2 + 3} ways were refused; only the own node ever acted`
  },
}
