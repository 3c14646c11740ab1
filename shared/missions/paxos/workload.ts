// The clients of `paxos` in a run without a stage, and what all its clients complain about.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { Level } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { GATES, parseGate } from './state.ts'
import type { PaxosTypes } from './state.ts'

const CLIENTS_MAX = 5
const CLIENTS_MAX_BY_HAND = 3
/** Clients ask about the flights in groups of this size. */
const FLIGHTS_PER_GROUP = 3

const clientCount = (nodes: number, level: Level): number =>
  Math.min(nodes, handlesMessagesManually(level) ? CLIENTS_MAX_BY_HAND : CLIENTS_MAX)

/** A client notices two gates for one flight, and a gate that nobody can have asked for. */
function findAnomaly(history: readonly FinishedRequest<PaxosTypes>[]): Anomaly<PaxosTypes> | null {
  const harmed = history.at(-1)
  if (!harmed?.reply) return null
  const { flight, value } = harmed.reply
  const { requestedValue, claim } = harmed.operation
  const values = { flight, node: harmed.node, value }
  // The client cannot tell which invariant this violates, because the gate may not even be chosen.
  if (claim === 'only' && value !== requestedValue)
    return { code: 'unwantedGate', values, invariant: null, harmed, evidence: [] }
  const earlier = history.slice(0, -1).findLast(({ reply }) => reply?.flight === flight)
  if (!earlier?.reply || earlier.reply.value === value) return null
  const first = { firstNode: earlier.node, firstValue: earlier.reply.value }
  return { code: 'twoGates', values: { ...values, ...first }, invariant: 'agreement', harmed, evidence: [earlier] }
}

/**
 * Every client asks about every flight, but starts each group of flights at a different one, and wants a different gate
 * from its neighbours. Each proposer is therefore sometimes the first, and more often finds an accepted value that
 * differs from its client's. Clients that ask about the same flight at the same time make their proposers duel.
 */
export const workload: MissionWorkload<PaxosTypes> = {
  clientCount,
  // If there are enough clients, each node has its own, so that no student is idle for long.
  homeSeat: (client, nodes, level) => (clientCount(nodes, level) === nodes ? client : null),
  thinkTimeMs: level => (handlesMessagesManually(level) ? [8_000, 18_000] : [30_000, 33_000]),
  firstRequestMs: () => [1_000, 15_000],
  deadlineMs: 60_000,
  detectsCrashes: true,
  operation(client, n, _rng, _session, _timings, _roles, sharedRng) {
    const groupStart = n - ((n - 1) % FLIGHTS_PER_GROUP)
    const flight = groupStart + ((n - 1 + client) % FLIGHTS_PER_GROUP)
    const firstGateIndex = sharedRng.between('wish', String(flight), 0, GATES.length - 1)
    // Clients that ask in the same order must want different gates too.
    const offset = client + Math.floor(client / FLIGHTS_PER_GROUP)
    return { kind: 'assign-gate', flight, requestedValue: parseGate(GATES[(firstGateIndex + offset) % GATES.length]) }
  },
  findAnomaly,
  // To its clients, each flight is a write-once register.
  history: {
    model: 'write-once',
    init: null,
    call: ({ flight, requestedValue }) => ({ f: 'propose', key: `flight ${flight}`, arg: requestedValue }),
    response: (_operation, { value }) => ({ status: 'ok', result: value }),
  },
  guarantee: 'linearizable',
}
