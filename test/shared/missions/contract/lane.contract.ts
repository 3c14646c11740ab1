// A node's lane is read only after the node's own facts, and is shown as text.

import { expect, test } from 'vitest'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { missionsIn } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'

const CLOCK_SHIFTS_MS = [1_000, 17_000, 100_000]
/** A segment of a minute has room for about this many characters. */
const TEXT_LENGTH_MAX = 32

/** Declares the tests of `view.lane`. */
export function laneContract({ id, view }: Mission, rounds: RoundSet): void {
  const selves = (): Self[] => rounds.screens().flatMap(({ moments }) => moments.map(({ self }) => self))

  test('a lane stays the same while only the clock advances', () => {
    for (const self of selves())
      for (const shiftMs of CLOCK_SHIFTS_MS)
        expect(view.lane({ ...self, clockMs: self.clockMs + shiftMs })).toEqual(view.lane(self))
  })

  test.each(['en', 'es'] as const)('a lane always has a few words in %s', language => {
    const localised = missionsIn[language][id]!.view
    const texts = new Set(selves().map(self => localised.describeBadge(view.lane(self).summary)))
    expect(texts.size).toBeGreaterThan(1)
    expect([...texts].filter(text => !/\p{L}/u.test(text) || text.length > TEXT_LENGTH_MAX)).toEqual([])
  })
}
