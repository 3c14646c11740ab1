import { expect, test } from 'vitest'
import { messageOf, rules } from '#shared/missions/election/protocol.ts'
import { election } from '#shared/missions/election/index.ts'
import type { Rule, Mission } from '#shared/sim/model/mission.ts'
import type { Election } from '#shared/missions/election/state.ts'
import { hunt, huntAll } from './hunt.ts'
import { sampleSize, seedsUpTo } from '../../../../sample-sizes.ts'
import { searchedMissions } from '../../../../missions.ts'

const ROUNDS = sampleSize({ test: 10, soak: 10_000 })
/** The first ones break rules that are slightly wrong, which few rounds do. */
const SEEDS = seedsUpTo(ROUNDS, [62, 74, 27, 34])

test.each(Object.keys(searchedMissions))(
  `%s: bots that play well violation nothing in ${ROUNDS} rounds against an adversary who sees everything`,
  id => huntAll(id, SEEDS),
)

/**
 * Rules that are slightly wrong. Thousands of rounds of random faults let them pass: that is what the adversary is for.
 */
const grant: Rule<Election> = rules.grant
const planted: [string, Mission<Election>][] = [
  [
    'votes although it heard a leader a moment ago',
    {
      ...election,
      rules: {
        ...rules,
        grant: {
          ...grant,
          when(self, event) {
            const [asked, { term, votedFor }] = [messageOf(event)?.term ?? -1, self.disk]
            return self.memory.role === 'follower' && (asked > term || (asked === term && votedFor === null))
          },
        },
      },
    },
  ],
  [
    'counts a lease from when it was acknowledged, not from when the heartbeat was sent',
    {
      ...election,
      actions: {
        ...election.actions,
        'note-ack': {
          ...election.actions['note-ack'],
          perform(self, action) {
            const message = self.inbox.find(one => one.n === action.letter)
            if (message !== undefined) self.memory.acks[message.from] = self.clockMs
          },
        },
      },
    },
  ],
]

test.each(planted)('in as many rounds it finds a node that %s', (_what, wrong) => {
  const found = new Set<string>()
  for (const seed of SEEDS) {
    for (const violation of hunt(wrong as unknown as Mission, seed)) found.add(violation.claim)
    if (found.size > 0) break
  }
  expect([...found]).toContain('no-stale-serve')
})
