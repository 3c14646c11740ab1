import { expect, test } from 'vitest'
import { clockCondition } from '#shared/invariants/causality/clock-condition.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { playAllByHand, playByHand } from './by-hand.ts'
import { sampleSize } from '../../../sample-sizes.ts'

const mission = missions['logical-clocks'] as Mission
const ROUNDS = sampleSize({ test: 40, soak: 10_000 })

test(`in ${ROUNDS} rounds of stamps typed by hand each right one is the true one and blames nobody, and each wrong one is named as soon as a pair shows it, by that pair`, () => {
  const { rounds, right, typed, slips } = playAllByHand(1, ROUNDS)
  const all = Object.values(slips)
  expect([rounds, right + all.reduce((sum, one) => sum + one.typed, 0)]).toEqual([ROUNDS, ROUNDS])
  expect(typed).toBeGreaterThan(5 * ROUNDS)
  expect(all.reduce((sum, one) => sum + one.atOnce, 0)).toBeGreaterThan(ROUNDS / 10)
  // A clock may skip numbers: that breaks nothing.
  expect(slips['clock one too high']).toMatchObject({ atOnce: 0, later: 0 })
})

/** The mission with one claim changed. */
const judgedBy = (id: string, invariant: object): Mission =>
  ({ ...mission, invariants: { ...mission.invariants, [id]: { ...mission.invariants[id], ...invariant } } }) as Mission
const isFoundOut = (mission: Mission, says: RegExp): boolean =>
  Array.from({ length: ROUNDS }, (_, seed) => seed + 1).some(seed =>
    playByHand(seed, mission).complaints.some(one => says.test(one)),
  )

test.each<[string, Mission, RegExp]>([
  [
    'does not look at clocks',
    judgedBy('clock-condition', { folds: {} }),
    /^clock-condition broke with fact \d+, and nobody said so/,
  ],
  [
    'does not look at vectors',
    judgedBy('vector-exactness', { folds: {} }),
    /^vector-exactness broke with fact \d+, and nobody said so/,
  ],
  [
    'takes every event for one that came after all others',
    judgedBy(
      'clock-condition',
      clockCondition({
        acted: fact => {
          const action = fact.action as { kind: string; stamp?: number[] }
          return action.stamp === undefined
            ? null
            : { name: `e${fact.n}`, node: 'one', after: [], clock: action.stamp[0] ?? 0 }
        },
      }),
    ),
    /^clock-condition named \d+ and \d+, which do not break it/,
  ],
])('a judge who %s is found out', (_what, mission, says) => expect(isFoundOut(mission, says)).toBe(true))
