// A follower that cannot reach the leader starts elections, whose higher terms depose a leader that the others hear.

import { watchLeaders } from '../chaos/leaders.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import { defineOutage } from './outage.ts'

const START_MS = 20_000

/** Counts how often a node stopped leading. The first election, which may be contested, is over by `START_MS`. */
function countDeposedLeaders(facts: readonly Fact[], mission: MissionModel): number {
  const leaders = watchLeaders(mission)
  let count = 0
  for (const fact of facts) {
    const before = [...leaders.current()]
    leaders.onFact(fact)
    if (fact.atMs >= START_MS) count += before.filter(node => !leaders.current().includes(node)).length
  }
  return count
}

export const cloudflare2020 = defineOutage({
  id: 'cloudflare-2020',
  name: 'Cloudflare 2020',
  source: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
  missionId: 'replicated-log',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: START_MS,
      when: { kind: 'leader', forMs: 5_000 },
      type: 'link',
      params: { from: ['leader'], to: ['any-other'] },
      durationMs: 90_000,
    },
  ],
  before: {},
  cured: { chosen: { preVote: 1 } },
  point: { measure: countDeposedLeaders, min: 1 },
  seed: 1,
  isForClass: true,
})
