import { expect, test } from 'vitest'
import { election } from '#shared/missions/election/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import { ADVERSARY_SEEDS, runAdversary } from './adversary.ts'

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
  for (const seed of ADVERSARY_SEEDS) {
    for (const violation of runAdversary(buggyMission as unknown as Mission, seed)) found.add(violation.invariant)
    if (found.size > 0) break
  }
  expect([...found]).toContain('no-stale-serve')
})
