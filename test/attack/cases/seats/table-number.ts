import { expectOk, joinAt, openClassAt, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const tableNumber: Attack = {
  description: 'a sixth student enters the number of a full table during the briefing, to split it',
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const join = (name: string) => joinAt(url, code, { role: 'student', name })
    const intruder = await join('Eve')
    for (let n = 1; n <= 9; n++) {
      const student = await join(`Student ${n}`)
      if (n <= 5) await expectOk(student.chooseTable(7))
    }
    const seating = (): string =>
      [...instructor.lobby.clusters].flatMap(({ seats }) => [...seats].map(({ name }) => name)).join()
    await expectOk(instructor.command({ kind: 'brief' }))
    const before = seating()
    await expectOk(intruder.chooseTable(7))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    assertBlocked(seating() === before, 'students were moved during the briefing')
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'brief' }))
    assertBlocked(seating() === before, 'students were moved in the next briefing')
    return 'everybody kept their seat, in this round and the next'
  },
}
