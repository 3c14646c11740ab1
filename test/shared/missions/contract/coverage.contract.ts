// What the coverage of every invariant must satisfy: correct play exercises it, and idleness does not.

import { expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import type { CoverageWatcher } from '#shared/analysis/invariant-coverage.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { thresholds } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { withStrategy } from '../../analysis/strategies.ts'
import { playTestRound } from '../test-rounds.ts'
import { nodeCountForSeed } from './rounds.ts'

/** Rounds of each kind. Only a few have a deposed leader that could be mistaken for the current one. */
const ROUNDS = sampleSize({ test: 8, soak: 15 })
const ROUND_MS = 300_000

function playWithCoverage(mission: Mission, plan: HeadlessOptions): CoverageWatcher {
  const coverage = watchCoverage(mission, roundStartOf(plan))
  playTestRound(mission, { ...plan, skipDigest: true }, fact => coverage.onFact(fact))
  return coverage
}

const needsStudentAction = ({ id }: Mission, invariant: string, level: 'L0' | 'L2'): boolean =>
  level === 'L0' || !thresholds.invariantsHeldWithoutStudents(id).includes(invariant)

/** Returns the invariants, and the safety results, that are wrongly credited to a cluster of idle students. */
export const findCreditedWhileIdle = (mission: Mission): string[] =>
  (['L0', 'L2'] as const).flatMap(level =>
    seedsUpTo(ROUNDS).flatMap(seed => {
      const chaos = (['default', 'random', 'none'] as const)[seed % 3] ?? 'none'
      const plan: HeadlessOptions = {
        seed,
        nodes: nodeCountForSeed(mission, seed),
        durationMs: ROUND_MS,
        rules: 'good',
        chaos,
        level,
      }
      const coverage = playWithCoverage(withStrategy(mission, 'idle', level), plan)
      const states = Object.keys(mission.scoring.invariants).map(invariant => ({
        invariant,
        ...coverage.outcomeOf(invariant, ROUND_MS),
      }))
      // Only a violation, or an invariant that automatic rules uphold, may exercise safety.
      const expectsSafetyResult = states.some(
        ({ invariant, state }) =>
          mission.scoring.invariants[invariant]?.severity !== 'liveness' &&
          (state === 'broken' || (state === 'kept' && !needsStudentAction(mission, invariant, level))),
      )
      return [
        ...states.flatMap(({ invariant, state }) =>
          state === 'kept' && needsStudentAction(mission, invariant, level)
            ? [`${invariant}: ${level}, seed ${seed}`]
            : [],
        ),
        ...(coverage.isSafetyExercised() === expectsSafetyResult ? [] : [`safety: ${level}, seed ${seed}`]),
      ]
    }),
  )

/**
 * Returns the invariants that correct bots never both exercise and satisfy under the mission's fault plan. One that
 * belongs to a start position must be exercised there, but may be violated, because a position may break an assumption.
 */
export function findNeverExercised(mission: Mission): string[] {
  const play = (seed: number, position?: string): CoverageWatcher =>
    playWithCoverage(mission, {
      seed,
      nodes: findStartPosition(mission, position)?.nodes ?? mission.setup.nodes.defaultCount,
      durationMs: ROUND_MS,
      rules: 'good',
      chaos: 'default',
      ...(position !== undefined && { position }),
    })
  const coverageOf = memoize(play)
  return Object.entries(mission.scoring.invariants)
    .filter(([id, { position }]) =>
      position === undefined
        ? seedsUpTo(ROUNDS).every(seed => coverageOf(seed).outcomeOf(id, ROUND_MS).state !== 'kept')
        : play(1, position).outcomeOf(id, ROUND_MS).state === 'untried',
    )
    .map(([id]) => id)
}

/** Declares the tests of the coverage of a mission's invariants. */
export function coverageContract(mission: Mission): void {
  test('idle students get no credit for invariants that need their actions', () =>
    expect(findCreditedWhileIdle(mission)).toEqual([]))

  test("correct bots exercise every invariant under the mission's fault plan", () =>
    expect(findNeverExercised(mission), 'invariants that correct bots never both exercised and kept').toEqual([]))
}
