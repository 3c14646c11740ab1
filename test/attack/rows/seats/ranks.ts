import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { done, joinAt, openAt, startRound } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const runPlan: InstructorCommand = {
  kind: 'run-plan',
  cluster: 0,
  plan: { format: PLAN_FORMAT, title: 'Later', scenario: null, seed: null, steps: [{ do: 'halt', atMs: 200_000 }] },
}

export const ranks: Attack = {
  tried: "a co-instructor's page takes the name of the host's, and the numbers of its commands",
  async run({ victim: { url } }) {
    for (const named of [{}, { device: 'desk' }]) {
      const { code, secret } = await openAt(url)
      const instructor = await joinAt(url, code, { role: 'host', secret, ...named })
      const { links } = await instructor.first('hostWelcome')
      const co = await joinAt(url, code, { role: 'host', secret: links?.coInstructor ?? '', ...named })
      foiled((await co.first('hosts')).pages === 2, "the host's page was put out")
      await startRound(instructor, 3)
      for (const page of [co, instructor]) await done(page.command(runPlan, 100))
      const { plans } = await instructor.first('plans', message => message.plans.length === 2)
      foiled(plans[0]?.name !== plans[1]?.name, 'the plans of both have one name')
      await done(instructor.command({ kind: 'end' }))
    }
    return 'both pages stayed, and the commands of each were done'
  },
}
