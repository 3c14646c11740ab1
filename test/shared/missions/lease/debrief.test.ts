import { expect, test } from 'vitest'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { missionOf } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playDecisionCards } from '../card-students.ts'

test("a faultless file server's debrief is about a stale write that it rejected", tierOf('lease'), () => {
  const lease = missionOf({ missionId: 'lease' })
  const nodes = nodeIds(5)
  const seat = nodes.findIndex(node => lease.setup.assignRoles?.(nodes, 0)[node] === 'file')
  const recording = playDecisionCards(lease, { seed: 1, stage: 'unguided', turn: 0, seats: [seat] })
  expect(runToCompletion(buildDebriefInSteps(lease, recording, seat)).firstReview?.getMoment().decision).toMatchObject({
    action: { kind: 'reject' },
    situation: { event: { message: { body: { kind: 'write' } } } },
  })
})
