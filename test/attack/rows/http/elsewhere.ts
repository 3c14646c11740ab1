import { classOf, done, factsOf, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { placeAt, RawLine } from '../../raw-line.ts'

export const elsewhere: Attack = {
  tried: "messages for another's seat, and for another class",
  async run({ victim: { url } }) {
    const {
      opened,
      instructor,
      students: [eve, ada],
    } = await classOf(url, 2)
    const other = await classOf(url, 1)
    await startRound(instructor, 3)
    const { student, token } = await ada!.first('welcome')
    const aim = [{ seat: 1 }, { node: 'B' }, { student }, { cluster: 0 }, { author: `student:${student}` }, { token }]
    for (const [index, field] of aim.entries()) {
      // Put the field both beside the action and inside it.
      eve!.room.send('act', { seq: 100 + index, action: { kind: 'set-timeout', timeoutMs: 55_000 }, ...field })
      eve!.room.send('act', { seq: 200 + index, action: { kind: 'set-timeout', timeoutMs: 55_000, ...field } })
      for (const seq of [100 + index, 200 + index])
        foiled(!(await eve!.answer(seq)).ok, `a message with ${Object.keys(field)[0]} in it was done`)
    }
    const refused = (joining: Promise<unknown>): Promise<boolean> =>
      joining.then(
        () => false,
        () => true,
      )
    foiled(
      await refused(joinAt(url, other.opened.code, { role: 'student', name: 'Eve', token })),
      'a token opened a seat of another class',
    )
    foiled(
      await refused(joinAt(url, other.opened.code, { role: 'host', secret: opened.secret })),
      'a secret opened another class',
    )
    // Use a reservation for one class to connect to the other.
    const place = await placeAt(url, opened.code, { role: 'student', name: 'Eve 2' })
    const line = await RawLine.open(url, { ...place, roomId: other.opened.code })
    await until('that line to end', () => line.isOver)
    await done(eve!.act({ kind: 'set-timeout', timeoutMs: 44_000 }, 300))
    const acted = await until('what was done', () => {
      const found = factsOf(instructor, 0).flatMap(fact =>
        fact.kind === 'acted' && fact.rule === null ? [fact.node] : [],
      )
      return found.length > 0 ? found : null
    })
    foiled(acted.join() === 'A', `nodes that acted: ${acted.join()}`)
    foiled(other.instructor.lobby.here === 1 && other.instructor.closed === null, 'the other class noticed')
    return `${aim.length * 2 + 3} ways were refused; only the own node ever acted`
  },
}
