import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { fuzzLegalActions } from './random-actions.ts'
import { searchedMissions } from '../../../missions.ts'

const ROUNDS = sampleSize({ fast: 3, test: 10, soak: 10_000 })

test.each(Object.values(searchedMissions))(
  `$id: ${ROUNDS} rounds of random legal actions neither throw nor violate the simulation model`,
  mission => fuzzLegalActions(mission, 1, ROUNDS),
)

test('election, seed 2129: a stale reply that waited for the disk exercises its invariant', () =>
  fuzzLegalActions(missions['election']!, 2129, 2129))

test('sharding, seed 7290: the timer of an old offer does not fire twice', () =>
  fuzzLegalActions(missions['sharding']!, 7290, 7290))

test(
  'the same number of rounds detects a view that throws when a node in term 3 has two requests',
  { tags: 'slow' },
  () => {
    const election = missions['election']!
    const faultyMission: typeof election = {
      ...election,
      view: {
        ...election.view,
        student(self) {
          if (self.requests.length === 2 && (self.disk as { term: number }).term === 3)
            throw new Error('nothing to see')
          return election.view.student(self)
        },
      },
    }
    expect(() => fuzzLegalActions(faultyMission, 1, ROUNDS)).toThrow('nothing to see')
  },
)

test('lease, seed 7426: the adversary may hold a manual duplicate and then drop it', () =>
  fuzzLegalActions(missions['lease']!, 7426, 7426))
