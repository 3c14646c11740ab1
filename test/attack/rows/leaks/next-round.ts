import { scenarios } from '#shared/missions/index.ts'
import { classOf, done, startRound } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/shared-class.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const ROUNDS = 4
/** Seeds this close together can be found by brute force. Four random seeds are all this close once in 10^13 times. */
const SEARCHED = 2 ** 32

export const nextRound: Attack = {
  tried: 'a student who saw one replay foretells the faults of the next round, or looks for its seed',
  async run({ victim: { url } }) {
    for (const mission of Object.keys(scenarios)) {
      const {
        instructor,
        opened: { code },
        students: [eve],
      } = await classOf(url, 1)
      const projectorKey = (await instructor.first('hostWelcome')).links?.projector ?? ''
      const seeds: number[] = []
      const times = new Set<string>()
      for (let round = 1; round <= ROUNDS; round++) {
        await startRound(instructor, 5, true, { mission, level: 'L2', sameLuck: true })
        const { seed, plans } = (await instructor.first('cockpit', message => message.round === round)).clusters[0]!
        seeds.push(seed)
        times.add(plans.flatMap(({ steps }) => steps.map(({ atMs }) => atMs)).join())
        const responses = [
          await httpRequest(url, `/api/classes/${code}`),
          await httpRequest(url, `/api/wall/${code}`, { keys: [projectorKey] }),
        ]
        const known = JSON.stringify([eve!.heard, eve!.lobby, responses])
        await done(instructor.command({ kind: 'end' }))
        const { id } = (await instructor.first('recordings', message => message.round === round)).recordings[0]!
        foiled(!known.includes(String(seed)), `${mission} tells its seed while it is played`)
        foiled(!known.includes(id), `${mission} tells where its recording is while it is played`)
      }
      foiled(times.size > 1, `${mission} breaks at the same times every round`)
      foiled(Math.max(...seeds) - Math.min(...seeds) > SEARCHED, `one seed leads to the next: ${seeds.join(', ')}`)
    }
    return 'every mission draws its times anew, from a seed that neither a student nor the wall is told'
  },
}
