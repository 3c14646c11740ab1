import { describe, expect, test } from 'vitest'
import { withAddedFault } from '#client/model/faults/chosen-faults.ts'
import { paramsByTarget } from '#client/model/faults/fault-targets.ts'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { suggestedFaults } from '#shared/faults/suggested.ts'
import { missions } from '#shared/missions/index.ts'

const roundOf = (missionId: string) => ({ mission: missions[missionId]!, nodes: 5, position: undefined })

describe('paramsByTarget', () => {
  test.each([
    ['election', 'partition', 'leaders-minority'],
    ['election', 'crash', 'leader'],
    ['quorum-store', 'partition', 'students-minority'],
    ['quorum-store', 'crash', 'any'],
    ['quorum-store', 'loss', undefined],
    ['lease', 'partition', 'holder'],
    ['exactly-once', 'crash', 'bank'],
  ])('in %s, aims %s at %s by default', (missionId, id, target) => {
    const round = roundOf(missionId)
    const fault = suggestedFaults(round.mission).find(other => other.id === id)!
    expect([...paramsByTarget(fault, round, true).keys()][0]).toBe(target)
  })

  test.each(Object.keys(missions))('offers only targets that fit a round of %s', missionId => {
    const round = roundOf(missionId)
    const empty: FaultPlan = { format: PLAN_FORMAT, title: 'Own', missionId, seed: null, steps: [] }
    for (const fault of suggestedFaults(round.mission))
      for (const [target, params] of paramsByTarget(fault, round, true)) {
        const plan = withAddedFault(empty, { ...fault, params }, { atMs: 40_000, durationMs: fault.durationMs }, round)
        expect(fitPlan(plan, round), `${fault.id} at ${target}`).toMatchObject({ ok: true })
      }
  })
})
