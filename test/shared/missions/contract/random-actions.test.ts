import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { FUZZED_ROUNDS, fuzzLegalActions } from './random-actions.ts'

test('election, seed 2129: a stale reply that waited for the disk exercises its invariant', () =>
  fuzzLegalActions(missions['election']!, 2129, 2129))

test('sharding, seed 7290: the timer of an old offer does not fire twice', () =>
  fuzzLegalActions(missions['sharding']!, 7290, 7290))

test('the same number of rounds detects a view that throws when a node in term 3 has two requests', () => {
  const election = missions['election']!
  const faultyMission: typeof election = {
    ...election,
    view: {
      ...election.view,
      describeRequest(self, request) {
        if (self.requests.length === 2 && (self.disk as { term: number }).term === 3) throw new Error('nothing to see')
        return election.view.describeRequest(self, request)
      },
    },
  }
  expect(() => fuzzLegalActions(faultyMission, 1, FUZZED_ROUNDS)).toThrow('nothing to see')
})

test('lease, seed 7426: the adversary may hold a manual duplicate and then drop it', () =>
  fuzzLegalActions(missions['lease']!, 7426, 7426))
