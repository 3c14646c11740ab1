import { classOf, done, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { placeAt, RawLine, studentAs } from '../../raw-line.ts'

const NAMES = 30

export const slippingBack: Attack = {
  tried: 'students without a seat knock in the moment in which the instructor removes them',
  long: true,
  async run({ victim: { url } }) {
    const { instructor, opened, students } = await classOf(url, NAMES + 1)
    const away = students.slice(1)
    const welcomes = await Promise.all(away.map(page => page.first('welcome')))
    await Promise.all(away.map(page => page.leave()))
    await until('them to be away', () => instructor.lobby.here === 1)
    await done(instructor.command({ kind: 'brief' }))
    const places = await Promise.all(welcomes.map(({ token }) => placeAt(url, opened.code, studentAs('', token))))
    const removed = Promise.all(welcomes.map(({ student }) => done(instructor.command({ kind: 'remove', student }))))
    const lines = await Promise.all(places.toReversed().map(place => RawLine.open(url, place)))
    await removed
    // This command queues behind all the pending joins.
    await done(instructor.command({ kind: 'stand-in', afterS: 0 }))
    foiled(instructor.lobby.here === 1, `${instructor.lobby.here - 1} who were removed are in the class`)
    for (const line of lines) line.end()
    return `all ${NAMES} stayed out`
  },
}
