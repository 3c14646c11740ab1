import { createTestClass, expectOk, removeStudentAt, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { reserveSeat, RawSocket, studentJoinOptions } from '../../raw-socket.ts'

const NAMES = 30

export const rejoinRace: Attack = {
  description: 'students without a seat knock in the moment in which the instructor removes them',
  isSlow: true,
  async run({ target: { url } }) {
    const { instructor, opened, students } = await createTestClass(url, NAMES + 1)
    const away = students.slice(1)
    const welcomes = await Promise.all(away.map(page => page.first('welcome')))
    await Promise.all(away.map(page => page.leave()))
    await until('them to be away', () => instructor.lobby.here === 1)
    await expectOk(instructor.command({ kind: 'brief' }))
    const reservations = await Promise.all(
      welcomes.map(({ token }) => reserveSeat(url, opened.code, studentJoinOptions('', token))),
    )
    const removed = Promise.all(welcomes.map(({ student }) => removeStudentAt(url, opened, student)))
    const sockets = await Promise.all(reservations.toReversed().map(reservation => RawSocket.open(url, reservation)))
    await removed
    // This command queues behind all the pending joins.
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    assertBlocked(instructor.lobby.here === 1, `${instructor.lobby.here - 1} who were removed are in the class`)
    for (const socket of sockets) socket.end()
    return `all ${NAMES} stayed out`
  },
}
