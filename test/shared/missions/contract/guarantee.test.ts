// Checks what each mission promises its clients. The invariants of a mission watch its protocol, and may all hold while
// clients see something impossible. So the clients' history is checked separately, against the model of their object.

import { describe, expect, test } from 'vitest'
import { isExcused } from '#shared/analysis/root-cause.ts'
import { checkHistory } from '#shared/consistency/index.ts'
import { DEFAULT_STEP_BUDGET } from '#shared/consistency/verdict.ts'
import { historyOf } from '#shared/export/history.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { reproCommand } from './rounds.ts'

const CORRECT_SEEDS = sampleSize({ test: 6, soak: 300 })
const MISCONCEPTION_SEEDS = sampleSize({ test: 1, soak: 30 })

describe.each(Object.values(missions))('the guarantee of $id', mission => {
  const { guarantee, history } = mission.workload
  const { invariants } = mission.scoring
  const { misconceptions } = mission.protocol

  /** Plays a round, and returns the verdict on its history with the violations of safety that the mission reported. */
  function check(rules: string, seed: number) {
    if (history === undefined) return expect.fail('a linearizable mission needs a history')
    const plan = misconceptionPlan(mission, rules, seed)
    const facts: Fact[] = []
    playHeadlessRound(mission, plan, fact => facts.push(fact))
    const { verdict } = checkHistory(historyOf(facts, history), 'linearizable', { steps: DEFAULT_STEP_BUDGET })
    const violations = facts.filter(fact => fact.kind === 'violated').filter(({ severity }) => severity !== 'liveness')
    return { verdict, violations, command: reproCommand(mission.id, plan) }
  }

  if (guarantee === 'linearizable') {
    test('correct play gives linearizable histories', () => {
      for (let seed = 1; seed <= CORRECT_SEEDS; seed++) {
        const { verdict, violations, command } = check('good', seed)
        if (!violations.some(isExcused)) expect({ verdict, command }).toEqual({ verdict: 'fine', command })
      }
    })

    test('an invariant notices every history that is not linearizable', () => {
      for (const rules of Object.keys(misconceptions))
        for (let seed = 1; seed <= MISCONCEPTION_SEEDS; seed++) {
          const { verdict, violations, command } = check(rules, seed)
          if (verdict === 'violated' && violations.length === 0) expect.fail(`No violation was reported: ${command}`)
        }
    })
  } else
    test('is checked on the replies to clients, by invariants that some misconception violates', () => {
      const violated = Object.values(misconceptions).flatMap(({ violates }) => violates)
      expect(guarantee?.invariants.length).toBeGreaterThan(0)
      for (const id of guarantee?.invariants ?? [])
        expect({
          id,
          readsReplies: invariants[id]?.folds.replied !== undefined,
          isViolated: violated.includes(id),
        }).toEqual({ id, readsReplies: true, isViolated: true })
    })
})
