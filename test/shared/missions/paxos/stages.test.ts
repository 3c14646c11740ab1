import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { clientsOfStage } from '#shared/sim/model/stages.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { BEGINNER_PACE_MS } from '../card-students.ts'
import { measurePace } from '../pace.ts'

const mission = missions['paxos']!

test('a start position without clients of its own has those of the workload, in any stage', () => {
  expect(clientsOfStage(mission, { stage: 'guided' })).not.toBe(mission.workload)
  expect(clientsOfStage(mission, { stage: 'guided', position: 'two-gates' })).toBe(mission.workload)
})

test('no student waits long for a client, even after all nodes have lost power', tierOf(mission), () => {
  const gapsMs = measurePace(mission, 4, 'unguided', BEGINNER_PACE_MS).map(({ longestGapMs }) => longestGapMs)
  expect(Math.max(...gapsMs)).toBeLessThanOrEqual(45_000)
})
