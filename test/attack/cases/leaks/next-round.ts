import { missions } from '#shared/missions/index.ts'
import { createTestClass, expectOk, startRound } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Each mission plays until its rounds differ in seed and fault times, which nearly always takes two. */
const ROUNDS_MAX = 8
/** Seeds this close together can be found by brute force. Two random seeds are this close once in 30,000 times. */
const BRUTE_FORCE_RANGE = 2 ** 32

export const nextRound: Attack = {
  description: 'a student who saw one replay foretells the faults of the next round, or looks for its seed',
  async run({ startServer }) {
    const { url } = await startServer({ hasRandomSeeds: true })
    for (const mission of Object.keys(missions)) {
      const {
        instructor,
        opened: { code },
        students: [eve],
      } = await createTestClass(url, 1)
      const projectorKey = (await instructor.first('instructorWelcome')).links?.projector ?? ''
      const seeds: number[] = []
      const times = new Set<string>()
      const areSeedsApart = (): boolean => Math.max(...seeds) - Math.min(...seeds) > BRUTE_FORCE_RANGE
      for (let round = 1; round <= ROUNDS_MAX && !(times.size > 1 && areSeedsApart()); round++) {
        await startRound(instructor, 5, true, { mission, level: 'L2' })
        const { seed, plans } = (await instructor.first('instructorView', message => message.round === round))
          .clusters[0]!
        seeds.push(seed)
        times.add(plans.flatMap(({ steps }) => steps.map(({ atMs }) => atMs)).join())
        const responses = [
          await httpRequest(url, `/api/classes/${code}`),
          await httpRequest(url, `/api/projector/${code}`, { keys: [projectorKey] }),
        ]
        const visibleData = JSON.stringify([eve!.received, eve!.lobby, responses])
        await expectOk(instructor.command({ kind: 'end' }))
        const { id } = (await instructor.first('recordings', message => message.round === round)).recordings[0]!
        assertBlocked(!visibleData.includes(String(seed)), `${mission} tells its seed while it is played`)
        assertBlocked(!visibleData.includes(id), `${mission} tells where its recording is while it is played`)
      }
      assertBlocked(times.size > 1, `${mission} breaks at the same times every round`)
      assertBlocked(areSeedsApart(), `one seed leads to the next: ${seeds.join(', ')}`)
    }
    return 'every mission draws its times anew, from a seed that neither a student nor the projector is told'
  },
}
