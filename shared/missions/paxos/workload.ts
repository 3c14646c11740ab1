import { isByHand } from '../by-hand.ts'
import type { Workload } from '../../sim/model/mission.ts'
import { GATES } from './types.ts'
import type { Gate, Paxos } from './types.ts'

/**
 * Customers go from node to node, and ask about one flight after another. The first is one flight ahead, and wants
 * another gate than the rest. So most proposers come second, and find a gate that their customer does not want; and
 * they come at about the same time, and duel.
 */
export const workload: Workload<Paxos> = {
  clientCount: (nodes, level) => Math.min(nodes, isByHand(level) ? 3 : 4),
  thinkTimeMs: level => (isByHand(level) ? [8_000, 18_000] : [10_000, 24_000]),
  deadlineMs: 60_000,
  operation(client, n, _rng, _carried, _round, _roles, crowd) {
    const isEarly = client === 0
    const flight = isEarly ? n + 1 : n
    const early = crowd.between('wish', String(flight), 0, GATES.length - 1)
    const apart = isEarly ? 0 : 1 + (client % (GATES.length - 1))
    return { kind: 'gate', flight, wish: GATES[(early + apart) % GATES.length] as Gate }
  },
}
