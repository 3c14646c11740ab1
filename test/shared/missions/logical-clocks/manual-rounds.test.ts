import { expect, test } from 'vitest'
import { clockCondition } from '#shared/invariants/causality/clocks.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playManualRounds, playManualRound } from './manual-rounds.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

const mission = missions['logical-clocks'] as Mission
const ROUNDS = sampleSize({ test: 40, soak: 200 })

test(
  `in ${ROUNDS} rounds with typed timestamps, the invariants report exactly the violations that the oracle finds`,
  tierOf(mission),
  () => {
    const { rounds, correct, typed, mistakes } = playManualRounds(1, ROUNDS)
    const all = Object.values(mistakes)
    expect([rounds, correct + all.reduce((sum, counts) => sum + counts.typed, 0)]).toEqual([ROUNDS, ROUNDS])
    expect(typed).toBeGreaterThan(5 * ROUNDS)
    expect(all.reduce((sum, counts) => sum + counts.atOnce, 0)).toBeGreaterThan(ROUNDS / 10)
    // A Lamport clock may skip values.
    expect(mistakes['clock one too high']).toMatchObject({ atOnce: 0, later: 0 })
  },
)

/** Returns the mission with some members of one invariant replaced. */
const withInvariant = (id: string, invariant: object): Mission =>
  ({
    ...mission,
    scoring: {
      ...mission.scoring,
      invariants: { ...mission.scoring.invariants, [id]: { ...mission.scoring.invariants[id], ...invariant } },
    },
  }) as Mission
const hasMismatch = (mission: Mission, pattern: RegExp): boolean =>
  Array.from({ length: ROUNDS }, (_, seed) => seed + 1).some(seed =>
    playManualRound(seed, mission).mismatches.some(mismatch => pattern.test(mismatch)),
  )

test.each<[string, Mission, RegExp]>([
  [
    'ignores clocks',
    withInvariant('clock-condition', { folds: {} }),
    /^clock-condition was violated by fact \d+, but not reported/,
  ],
  [
    'ignores vectors',
    withInvariant('vector-exactness', { folds: {} }),
    /^vector-exactness was violated by fact \d+, but not reported/,
  ],
  [
    'treats all events as totally ordered',
    withInvariant(
      'clock-condition',
      clockCondition({
        acted: fact => {
          const action = fact.action as { kind: string; timestamp?: number[] }
          return action.timestamp === undefined
            ? null
            : { name: `e${fact.n}`, node: 'one', after: [], clock: action.timestamp[0] ?? 0 }
        },
      }),
    ),
    /^clock-condition reported \d+ and \d+, which do not violate it/,
  ],
])('the oracle exposes a checker that %s', tierOf(mission), (_case, mission, pattern) =>
  expect(hasMismatch(mission, pattern)).toBe(true),
)
