import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { createTestClass, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { SECOND_LOCAL_ADDRESS, reserveSeat, RawSocket, studentJoinOptions } from '../../raw-socket.ts'

const STUDENTS = 60

export const pushedOut: Attack = {
  description: 'names from another address push at a class whose students all share one',
  isSlow: true,
  async run({ target: { url } }) {
    const { instructor, opened, students } = await createTestClass(url, STUDENTS)
    // Reserve while there is still room, so that all of them pass matchmaking.
    const reservations = await Promise.all(
      Array.from({ length: STUDENTS_MAX }, (_, n) =>
        reserveSeat(url, opened.code, studentJoinOptions(`Nobody ${n}`, undefined)),
      ),
    )
    const sockets = await Promise.all(
      reservations.map(reservation => RawSocket.open(url, reservation, undefined, SECOND_LOCAL_ADDRESS)),
    )
    await until('an answer to each', () => sockets.every(({ received, ended }) => received.length > 0 || ended))
    await until('a full list', () => instructor.lobby.here === STUDENTS_MAX)
    for (const socket of sockets) socket.end()
    await until('the names to go', () => instructor.lobby.here <= STUDENTS)
    const gone = students.filter(({ closed }) => closed !== null).length
    assertBlocked(gone === 0, `${gone} students who were there were pushed out`)
    return `all ${STUDENTS} students stayed`
  },
}
