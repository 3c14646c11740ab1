// The clients of `quorum-store`.

import type { Workload } from '../../sim/model/mission.ts'
import type { Level } from '../../sim/model/types.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { historySpec } from './invariants.ts'
import { currentEpoch, keysInEpoch, quorumSizes } from './state.ts'
import type { QuorumStoreTypes } from './state.ts'

/**
 * At L2 every node has a client of its own, so that each student has a request to handle during every fault. One more
 * client moves from node to node, as all do at the other levels, and so tests the session guarantees.
 */
const hasHomeClients = (level: Level): boolean => level === 'L2'

export const workload: Workload<QuorumStoreTypes> = {
  clientCount(nodes, level) {
    if (hasHomeClients(level)) return nodes + 1
    return Math.max(2, nodes - (handlesMessagesManually(level) ? 2 : 1))
  },
  homeSeat: (client, nodes, level) => (hasHomeClients(level) && client < nodes ? client : null),
  thinkTimeMs: level => (level === 'L3' ? [8_000, 14_000] : [10_000, 18_000]),
  detectsCrashes: true,
  deadlineMs: 40_000,
  operation(client, n, rng, _session, parameters) {
    // Most operations use the same key, because mistakes show only when operations conflict.
    const [hotKey, coldKey] = keysInEpoch(currentEpoch(parameters))
    const key = rng.between('key', `${client} ${n}`, 0, 3) === 0 ? coldKey : hotKey
    const sizes = quorumSizes(parameters)
    // Every write of a round has a different value, so the result of a read identifies its write.
    return rng.between('write', `${client} ${n}`, 0, 1) === 0
      ? { kind: 'read', key, ...sizes }
      : { kind: 'write', key, value: `${client + 1}${String(n).padStart(2, '0')}`, ...sizes }
  },
  history: historySpec,
  guarantee: 'linearizable',
  outcome(reply) {
    if (reply.kind !== 'failed') return 'served'
    return reply.hadNoEffect ? 'refused' : 'unknown'
  },
}
