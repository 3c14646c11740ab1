import { CLOSE_CODES } from '#shared/wire/messages.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  removeStudentAt,
  startRound,
  until,
} from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { reserveSeat, RawSocket } from '../../raw-socket.ts'

export const stolenToken: Attack = {
  description: "a seat's token is stolen, used twice, and used on",
  async run({ target: { url } }) {
    const {
      opened: { code, secret },
      instructor,
      students: [ada],
    } = await createTestClass(url, 1)
    await startRound(instructor, 3)
    const { token: stolen, student } = await ada!.first('welcome')
    const options = { role: 'student', name: 'Eve', token: stolen } as const
    const thief = await joinAt(url, code, options)
    assertBlocked(
      (await until('the first page to be closed', () => ada!.closed)).code === CLOSE_CODES.replaced,
      'the first page stayed',
    )
    await ada!.first('notice')
    await thief.first('notice').catch(() => {
      throw new Error('who took the seat over was not told that somebody had it')
    })

    // A page that ignores the close frame and keeps acting.
    const zombie = await RawSocket.join(url, code, options)
    const rejoined = await joinAt(url, code, options)
    await until('the deaf page to be closed', () => zombie.isClosed)
    zombie.send('act', { seq: 900, action: { kind: 'set-timeout', timeoutMs: 66_000 } })
    await expectOk(rejoined.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    // Replay the same message, as an eavesdropper would.
    rejoined.room.send('act', { seq: 1, action: { kind: 'set-timeout', timeoutMs: 33_000 } })
    await expectOk(rejoined.act({ kind: 'set-timeout', timeoutMs: 44_000 }))
    const acts = await until('what was done', () => {
      const timeouts = factsOf(instructor, 0).flatMap(fact =>
        fact.kind === 'acted' && fact.rule === null && 'timeoutMs' in fact.action ? [fact.action.timeoutMs] : [],
      )
      return timeouts.includes(44_000) ? timeouts : null
    })
    assertBlocked(!acts.includes(66_000), 'a page that was closed acted on')
    assertBlocked(acts.join() === '33000,44000', `a message that came twice was done twice: ${acts.join()}`)

    // A seat reservation is valid for one connection.
    const reservation = await reserveSeat(url, code, { role: 'student', name: 'Eve' })
    const own = await RawSocket.open(url, reservation)
    await until('the room to greet', () => own.received.length > 0)
    const second = await RawSocket.open(url, reservation)
    await until('the second line to end', () => second.isClosed)
    own.end()

    await removeStudentAt(url, { code, secret }, student)
    assertBlocked(
      await joinAt(url, code, options).then(
        () => false,
        () => true,
      ),
      'the token was still good after the student was taken off the list',
    )
    return 'the old page was closed and both were told; nothing was done twice, nor by a closed page'
  },
}
