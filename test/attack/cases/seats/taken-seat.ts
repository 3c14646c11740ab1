import { createTestClass, expectOk, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const takenSeat: Attack = {
  description: 'a latecomer takes the seat of a student who is slow to return after a restart',
  waitsForTimeouts: true,
  async run({ startServer }) {
    const first = await startServer()
    const before = await createTestClass(first.url, 3)
    const { code, secret } = before.opened
    const { token, student } = await before.students[0]!.first('welcome')
    await startRound(before.instructor, 3)
    await first.end()

    const { url } = await startServer({ folder: first.folder })
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    await instructor.first('instructorView')
    await expectOk(instructor.command({ kind: 'resume' }))
    const seat = () => instructor.lobby.clusters[0]?.seats[0]
    await until('a bot to take over', () => seat()?.playedBy === 'bot')
    await joinAt(url, code, { role: 'student', name: 'Late' })
    const { self } = await (await joinAt(url, code, { role: 'student', name: '', token })).first('self')
    await until('the bot to give way', () => seat()?.playedBy === 'student')
    assertBlocked(self.id === 'A' && seat()?.student === student, `node A went to ${seat()?.name}`)
    return 'the student got the node back, and the latecomer waited'
  },
}
