import { expect, test } from 'vitest'
import { election } from '#shared/missions/election/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import { runAdversary, expectSafeAgainstAdversary } from './adversary.ts'
import { sampleSize, seedsUpTo } from '../../../../sample-sizes.ts'
import { searchedMissions } from '../../../../missions.ts'

const ROUNDS = sampleSize({ fast: 3, test: 10, soak: 10_000 })
/** The listed seeds expose the planted bugs below, which few seeds do. */
const SEEDS = seedsUpTo(ROUNDS, [20, 30, 12, 15])

test.each(Object.keys(searchedMissions))(
  `%s: correct bots violate no invariant in ${ROUNDS} rounds against an omniscient adversary`,
  id => expectSafeAgainstAdversary(id, SEEDS),
)

/** Subtle bugs that survive thousands of rounds of random faults, and that the adversary must find. */
const plantedBugs: [string, Mission<ElectionTypes>][] = [
  [
    'votes during the vote delay',
    {
      ...election,
      protocol: {
        ...election.protocol,
        rules: {
          ...election.protocol.rules,
          'grant-vote': {
            ...election.protocol.rules['grant-vote']!,
            when(self, event) {
              const requestedTerm = event.on === 'message' ? event.message.body.term : -1
              const { term, votedFor } = self.disk
              return (
                self.memory.role === 'follower' &&
                (requestedTerm > term || (requestedTerm === term && votedFor === null))
              )
            },
          },
        },
      },
    },
  ],
  [
    'starts its lease when the acknowledgement arrives, not when the heartbeat was sent',
    {
      ...election,
      protocol: {
        ...election.protocol,
        actions: {
          ...election.protocol.actions,
          'record-ack': {
            ...election.protocol.actions['record-ack'],
            perform(self, action) {
              const message = self.inbox.find(({ n }) => n === action.message)
              if (message !== undefined) self.memory.acks[message.from] = self.clockMs
            },
          },
        },
      },
    },
  ],
]

test.each(plantedBugs)('the adversary exposes a node that %s', (_bug, buggyMission) => {
  const found = new Set<string>()
  for (const seed of SEEDS) {
    for (const violation of runAdversary(buggyMission as unknown as Mission, seed)) found.add(violation.invariant)
    if (found.size > 0) break
  }
  expect([...found]).toContain('no-stale-serve')
})
