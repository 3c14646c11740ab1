import { describe, expect, test } from 'vitest'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { partitionsAndCrash } from '#shared/lesson/plans/ready-faults.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

const NODES = 5
const CLUSTERS = 10
const CONTROL_CLUSTERS = byTier({ test: 3, soak: CLUSTERS })

/** Counts the clusters in which a client sees a violation, if one student in each plays `strategy` at a human pace. */
function countClustersWithWrongReplies(strategy: string, faultSteps: readonly PlanStep[], count = CLUSTERS): number {
  const mission = missions[firstLesson.mission.missionId] as Mission
  return Array.from({ length: count }, (_, cluster) => cluster).filter(cluster => {
    const strategyOf = (seat: number): string => (seat === cluster % NODES ? strategy : 'good')
    const options = { seed: cluster + 1, paceMs: 4_000, minutes: 9, strategyOf, faultSteps }
    const { watcher, facts } = playPacedClass(mission, options)
    return watcher
      .occurrences()
      .some(({ effect }) => effect.severity === 'severe' && effect.because.some(n => facts[n]?.kind === 'replied'))
  }).length
}

describe('with two partitions and a crash, a client sees a violation', () => {
  const faults = partitionsAndCrash(0, NODES).steps

  test('in most clusters with one student who waits for no quorum', () =>
    expect(countClustersWithWrongReplies('agreeing', faults)).toBeGreaterThan(CLUSTERS / 2))

  test('only because of the faults', () =>
    expect(countClustersWithWrongReplies('agreeing', [], CONTROL_CLUSTERS)).toBe(0))

  test('in no cluster whose students all wait', () =>
    expect(countClustersWithWrongReplies('good', faults, CONTROL_CLUSTERS)).toBe(0))
})
