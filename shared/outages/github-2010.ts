// A node whose messages come late is taken for dead, and loses its jobs.

import type { HeartbeatTypes } from '../missions/heartbeat/state.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId } from '../sim/model/types.ts'
import { defineOutage } from './outage.ts'

/** Counts the suspicions of nodes that were up. */
function countWrongSuspicions(facts: readonly Fact<HeartbeatTypes>[]): number {
  const crashed = new Set<NodeId>()
  let count = 0
  for (const fact of facts) {
    if (fact.kind === 'crashed') crashed.add(fact.node)
    if (fact.kind === 'restarted') crashed.delete(fact.node)
    if (fact.kind === 'acted' && fact.action.kind === 'suspect' && !crashed.has(fact.action.peer)) count++
  }
  return count
}

export const github2010 = defineOutage({
  id: 'github-2010',
  name: 'GitHub 2010',
  source: 'https://github.blog/news-insights/a-note-on-the-recent-outages',
  missionId: 'heartbeat',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: 20_000,
      type: 'latency',
      params: {
        from: ['any'],
        to: ['all'],
        extraMs: 22_000,
        spreadMs: 0,
        share: 100,
        shape: 'constant',
        correlation: 0,
      },
      durationMs: 40_000,
    },
  ],
  before: {},
  cured: { chosen: { longTimeouts: 1 } },
  point: { measure: countWrongSuspicions, min: 1 },
  seed: 1,
  isForClass: true,
})
