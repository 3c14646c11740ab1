import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { clickAtRandom } from './clicking.ts'
import { searchedMissions } from '../../../missions.ts'

const ROUNDS = sampleSize({ test: 10, soak: 10_000 })

test.each(Object.values(searchedMissions))(
  `$id: ${ROUNDS} rounds of random legal clicking throw nothing and break no law of physics`,
  mission => clickAtRandom(mission, 1, ROUNDS),
)

test('election, seed 2129: a stale answer that waited for the disk has tried its invariant', () =>
  clickAtRandom(missions['election']!, 2129, 2129))

test('sharding, seed 7290: the alarm of an old offer does not go off a second time', () =>
  clickAtRandom(missions['sharding']!, 7290, 7290))

test('in as many rounds a screen is found that cannot be drawn once a node in term 3 has two requests', () => {
  const election = missions['election']!
  const blank: typeof election = {
    ...election,
    view(self) {
      if (self.requests.length === 2 && (self.disk as { term: number }).term === 3) throw new Error('nothing to see')
      return election.view(self)
    },
  }
  expect(() => clickAtRandom(blank, 1, ROUNDS)).toThrow('nothing to see')
})
