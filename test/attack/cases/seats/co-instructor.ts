import type { InstructorCommand } from '#shared/wire/messages.ts'
import { expectOk, factsOf, joinAt, openClassAt, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const crash = (node: string): InstructorCommand => ({
  kind: 'fault',
  cluster: 0,
  type: 'crash',
  params: { nodes: [node] },
  durationMs: 30_000,
})

export const coInstructor: Attack = {
  description: "a co-instructor's page takes the name of the host's, and the numbers of its commands",
  async run({ target: { url } }) {
    for (const named of [{}, { device: 'desk' }]) {
      const { code, secret } = await openClassAt(url)
      const instructor = await joinAt(url, code, { role: 'instructor', secret, ...named })
      const { links } = await instructor.first('instructorWelcome')
      const co = await joinAt(url, code, { role: 'instructor', secret: links?.coInstructor ?? '', ...named })
      assertBlocked((await co.first('instructors')).pages === 2, "the host's page was put out")
      await startRound(instructor, 3)
      await instructor.first('instructorView')
      await expectOk(co.command(crash('A'), 100))
      await expectOk(instructor.command(crash('B'), 100))
      const faultIds = () => factsOf(instructor, 0).flatMap(fact => (fact.kind === 'fault-started' ? [fact.fault] : []))
      await until('two faults with ids of their own', () => new Set(faultIds()).size === 2)
      await expectOk(instructor.command({ kind: 'end' }))
    }
    return 'both pages stayed, and the commands of each were done'
  },
}
