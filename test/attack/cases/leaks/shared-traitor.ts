import { createTestClass, expectOk, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const sharedTraitor: Attack = {
  description: 'a student learns the traitor from another cluster or an earlier round',
  async run({ target: { url } }) {
    const { instructor } = await createTestClass(url, 16)
    const seeds: number[] = []
    for (const round of [1, 2]) {
      await startRound(instructor, 4, false, { mission: 'byzantine', level: 'L2' })
      const { clusters } = await instructor.first('instructorView', message => message.round === round)
      seeds.push(...clusters.map(({ seed }) => seed))
      await expectOk(instructor.command({ kind: 'end' }))
      await instructor.first('recordings', message => message.round === round)
    }
    const summary = `four clusters drew the traitors of two rounds from ${new Set(seeds).size} seeds`
    assertBlocked(new Set(seeds).size === 8, summary)
    return summary
  },
}
