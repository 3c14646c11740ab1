// Builds a node and its events, for tests that need no simulation.

import { election } from '#shared/missions/election/index.ts'
import type { ElectionTypes, Message, Self } from '#shared/missions/election/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { NodeEvent } from '#shared/sim/model/types.ts'

/** Returns node A in its initial state, with the given overrides. */
export function nodeA(
  nodes: number,
  overrides: { clockMs?: number; disk?: Partial<Self['disk']>; memory?: Partial<Self['memory']> } = {},
): Self {
  const peers = nodeIds(nodes).filter(id => id !== 'A')
  const timings = election.setup.timings('L2')
  const { disk, memory } = election.protocol.initialState({
    id: 'A',
    peers,
    clockMs: 10_000,
    timings,
    restarted: false,
    rng: ALWAYS_MIN_RNG,
  })
  return {
    id: 'A',
    peers,
    clockMs: overrides.clockMs ?? 100_000,
    disk: { ...disk, ...overrides.disk },
    memory: { ...memory, ...overrides.memory },
    inbox: [],
    requests: [],
    timings,
  }
}
export const messageEvent = (from: string, body: Message): NodeEvent<ElectionTypes> => ({
  on: 'message',
  message: { n: 1, from, body, atMs: 100_000, handled: false },
})
