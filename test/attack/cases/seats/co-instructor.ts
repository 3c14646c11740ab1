import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { expectOk, joinAt, openClassAt, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const runPlan: InstructorCommand = {
  kind: 'run-plan',
  cluster: 0,
  plan: { format: PLAN_FORMAT, title: 'Later', missionId: null, seed: null, steps: [{ do: 'halt', atMs: 200_000 }] },
}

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
      // Each plan replaces the one before, so both commands were done if two names appear. An update carries only the
      // newest plan, so the second command waits until the first plan has been seen.
      const planNames = () => new Set(instructor.all('plans').flatMap(({ plans }) => plans.map(({ name }) => name)))
      for (const [index, page] of [co, instructor].entries()) {
        await expectOk(page.command(runPlan, 100))
        await until(`the name of plan ${index + 1}`, () => planNames().size === index + 1)
      }
      await expectOk(instructor.command({ kind: 'end' }))
    }
    return 'both pages stayed, and the commands of each were done'
  },
}
