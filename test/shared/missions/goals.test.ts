// In a mission whose goal is a number, right answers reach it and the mission's main omission misses it.

import { describe, expect, test } from 'vitest'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { tierOf } from '../../helpers/missions.ts'
import { seedsUpTo } from '../../helpers/sample-sizes.ts'
import { answerCorrectly, BEGINNER_PACE_MS, classRound, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from './card-students.ts'

/** One seed for each plan of the unguided stage. */
const SEEDS = seedsUpTo(3)

for (const [id, remedy] of [
  ['latency-budget', 'hedge'],
  ['sharding', 'move-shard'],
] as const)
  describe(`the goal of ${id}`, tierOf(id), () => {
    const mission = missions[id]!

    /** Returns whether each student of a round reached the goal. */
    function play(options: DecisionCardRoundOptions): (boolean | undefined)[] {
      const facts: Fact[] = []
      const { settings } = runDecisionCards(mission, {
        ...options,
        paceMs: BEGINNER_PACE_MS,
        onFact: fact => facts.push(fact),
      })
      return nodeIds(settings.nodes)
        .filter((_, seat) => settings.playedBy[seat] === 'student')
        .map(node => mission.play.goalResult?.(facts, node)?.isReached)
    }
    const playAlone = (strategy: Strategy) =>
      SEEDS.flatMap(seed => play({ seed, stage: 'unguided', isSolo: true, isSelfPaced: true, strategy }))

    test('is reached by right answers in a solo round', () => {
      expect(playAlone(answerCorrectly)).toEqual([true, true, true])
    })

    test(`is missed by a student who waits instead of ${remedy}`, () => {
      const waitInstead: Strategy = turn => {
        const answer = answerCorrectly(turn)
        return answer?.kind === remedy ? waitActionFor(turn.situation) : answer
      }
      expect(playAlone(waitInstead)).toEqual([false, false, false])
    })

    test('is reached by at least four in five beginners who answer rightly in a class', () => {
      const results = SEEDS.flatMap(seed => play(classRound(mission, 'unguided', seed)))
      expect(results.filter(Boolean).length).toBeGreaterThanOrEqual(0.8 * results.length)
    })
  })
