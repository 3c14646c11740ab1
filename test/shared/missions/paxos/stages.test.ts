import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { clientsOfStage } from '#shared/sim/model/stages.ts'

const mission = missions['paxos']!

test('a start position keeps the clients that it was written for, in any stage', () => {
  expect(clientsOfStage(mission, { stage: 'guided' })).not.toBe(mission.workload)
  expect(clientsOfStage(mission, { stage: 'guided', position: 'two-gates' })).toBe(mission.workload)
})
