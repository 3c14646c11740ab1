import { CLOSE_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { createTestClass, joinAt, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket, reserveSeat } from '../../raw-socket.ts'

export const lateJoin: Attack = {
  description: 'the network delivers a join after the page has given up on it and joined again',
  async run({ target: { url } }) {
    const { opened, students } = await createTestClass(url, 1)
    const { token } = await students[0]!.first('welcome')
    const joins: Record<string, JoinOptions> = {
      student: { role: 'student', name: '', token, pageLoadId: 'one' },
      instructor: { role: 'instructor', secret: opened.secret, device: 'two' },
      newcomer: { role: 'student', name: 'Ana', namesake: 'ask', pageLoadId: 'three' },
    }
    for (const [who, options] of Object.entries(joins)) {
      const reservation = await reserveSeat(url, opened.code, options)
      const page = await joinAt(url, opened.code, options)
      const late = await RawSocket.open(url, reservation)
      const { code } = await until(`the ${who}'s page to be recognised`, () => page.closed)
      assertBlocked(code === CLOSE_CODES.duplicate, `the ${who}'s page was closed for good, with ${code}`)
      const again = await joinAt(url, opened.code, options)
      late.end()
      assertBlocked(again.all('welcome')[0]?.token === page.all('welcome')[0]?.token, `the ${who} was added twice`)
    }
    return 'a student, an instructor and a newcomer each reconnected as themselves'
  },
}
