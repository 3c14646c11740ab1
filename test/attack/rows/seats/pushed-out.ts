import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { classOf, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { OTHER_LAPTOP, placeAt, RawLine, studentAs } from '../../raw-line.ts'

const STUDENTS = 60

export const pushedOut: Attack = {
  tried: 'names from another address push at a class whose students all share one',
  long: true,
  async run({ victim: { url } }) {
    const { instructor, opened, students } = await classOf(url, STUDENTS)
    // Reserve while there is still room, so that all of them pass matchmaking.
    const places = await Promise.all(
      Array.from({ length: STUDENTS_MAX }, (_, n) => placeAt(url, opened.code, studentAs(`Nobody ${n}`, undefined))),
    )
    const lines = await Promise.all(places.map(place => RawLine.open(url, place, undefined, OTHER_LAPTOP)))
    await until('an answer to each', () => lines.every(({ heard, ended }) => heard.length > 0 || ended))
    await until('a full list', () => instructor.lobby.here === STUDENTS_MAX)
    for (const line of lines) line.end()
    await until('the names to go', () => instructor.lobby.here <= STUDENTS)
    const gone = students.filter(({ closed }) => closed !== null).length
    foiled(gone === 0, `${gone} students who were there were pushed out`)
    return `all ${STUDENTS} students stayed`
  },
}
