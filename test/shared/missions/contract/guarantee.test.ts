// Checks what each mission promises its clients. The invariants of a mission watch its protocol, and may all hold while
// clients see something impossible. So the clients' history is checked separately, against the model of their object.

import { describe, expect, test } from 'vitest'
import { historyOf } from '#shared/export/history.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { reproCommand } from './rounds.ts'
import { checkHistory, DEFAULT_STEP_BUDGET } from '../../consistency/check-history.ts'

const CORRECT_SEEDS = sampleSize({ fast: 1, test: 6, soak: 300 })
const MISCONCEPTION_SEEDS = sampleSize({ test: 1, soak: 30 })

const allMissions = Object.values(missions)
const isLinearizable = ({ workload }: Mission): boolean => workload.guarantee === 'linearizable'
const seedsUpTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

/** Plays a round, and returns the verdict on its history with the violations of safety that the mission reported. */
function checkRound(mission: Mission, rules: string, seed: number) {
  const history = mission.workload.history ?? fail('a linearizable mission needs a history')
  const plan = misconceptionPlan(mission, rules, seed)
  const facts: Fact[] = []
  playHeadlessRound(mission, plan, fact => facts.push(fact))
  const { verdict } = checkHistory(historyOf(facts, history), 'linearizable', { steps: DEFAULT_STEP_BUDGET })
  const violations = facts.filter(fact => fact.kind === 'violated').filter(({ severity }) => severity !== 'liveness')
  return { verdict, violations, command: reproCommand(mission.id, plan) }
}

describe.each(allMissions.filter(isLinearizable))('the linearizable mission $id', mission => {
  test('gives linearizable histories with correct play', () => {
    const rounds = seedsUpTo(CORRECT_SEEDS).map(seed => checkRound(mission, 'good', seed))
    expect(rounds.filter(({ verdict }) => verdict !== 'fine').map(({ command }) => command)).toEqual([])
  })

  test('reports a violation for every history that is not linearizable', { tags: 'slow' }, () => {
    const unnoticed = Object.keys(mission.protocol.misconceptions)
      .flatMap(rules => seedsUpTo(MISCONCEPTION_SEEDS).map(seed => checkRound(mission, rules, seed)))
      .filter(({ verdict, violations }) => verdict === 'violated' && violations.length === 0)
    expect(unnoticed.map(({ command }) => command)).toEqual([])
  })
})

test.each(allMissions.filter(mission => !isLinearizable(mission)))(
  '$id checks its weaker guarantee on the replies to clients, with invariants that a misconception violates',
  ({ workload: { guarantee }, scoring: { invariants }, protocol: { misconceptions } }) => {
    const ids = typeof guarantee === 'object' ? guarantee.invariants : []
    const violated = Object.values(misconceptions).flatMap(({ violates }) => violates)
    expect(ids.filter(id => invariants[id]?.folds.replied !== undefined)).not.toEqual([])
    expect(ids.filter(id => invariants[id] === undefined || !violated.includes(id))).toEqual([])
  },
)

test.each([
  ['exactly-once', 'no-double-charge'],
  ['logical-clocks', 'causal-delivery'],
])('the guarantee of %s includes %s', (id, invariant) =>
  expect(missions[id]?.workload.guarantee).toMatchObject({ invariants: expect.arrayContaining([invariant]) }),
)
