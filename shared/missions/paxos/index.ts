// The mission `paxos`: one instance of single-decree Paxos chooses each flight's gate. Start reading at protocol.ts.

import type { Workload, Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { Level } from '../../sim/model/types.ts'
import { FAULT_LIMITS_WITH_CLOCKS, handlesMessagesManually } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './play/buttons.ts'
import { createDebrief } from './play/bets.ts'
import { english } from './en.ts'
import type { PaxosText } from './en.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createPlay } from './play/index.ts'
import { createLateMessagePosition } from './positions/late-message.ts'
import { createTwoGatesPosition } from './positions/two-gates.ts'
import { protocol } from './protocol.ts'
import { GATES, parseGate, timings } from './state.ts'
import type { PaxosTypes } from './state.ts'
import { createView } from './play/describe.ts'

const CLIENTS_MAX = 5
const CLIENTS_MAX_BY_HAND = 3
/** Clients ask about the flights in groups of this size. */
const FLIGHTS_PER_GROUP = 3

const clientCount = (nodes: number, level: Level): number =>
  Math.min(nodes, handlesMessagesManually(level) ? CLIENTS_MAX_BY_HAND : CLIENTS_MAX)

/**
 * Every client asks about every flight, but starts each group of flights at a different one, and wants a different gate
 * from its neighbours. Each proposer is therefore sometimes the first, and more often finds an accepted value that
 * differs from its client's. Clients that ask about the same flight at the same time make their proposers duel.
 */
const workload: Workload<PaxosTypes> = {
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
  // To its clients, each flight is a write-once register.
  history: {
    model: 'write-once',
    init: null,
    call: ({ flight, requestedValue }) => ({ f: 'propose', key: `flight ${flight}`, arg: requestedValue }),
    response: (_operation, { value }) => ({ status: 'ok', result: value }),
  },
  guarantee: 'linearizable',
}

const delayOneSender = {
  do: 'fault',
  type: 'latency',
  params: { from: ['any'], to: ['all'], extraMs: 8_000, spreadMs: 4_000, share: 100, shape: 'uniform', correlation: 0 },
} as const

/**
 * One node's messages are delayed, so that they arrive after higher ballots have been promised. A minority is then
 * partitioned, and returns with outdated ballots. A power failure tests whether promises were persisted. Finally, one
 * node's messages are delayed again.
 */
const faultPlan: readonly MissionStep[] = [
  { ...delayOneSender, atMs: 25_000, jitterMs: 10_000, durationMs: 60_000 },
  { do: 'fault', atMs: 110_000, jitterMs: 8_000, type: 'partition', params: { side: ['half'] }, durationMs: 25_000 },
  { do: 'fault', atMs: 175_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['half'] }, durationMs: 6_000 },
  { ...delayOneSender, atMs: 210_000, jitterMs: 10_000, durationMs: 60_000 },
]

export const createMission = (t: PaxosText): Mission<PaxosTypes> =>
  defineMission<PaxosTypes>(t, {
    id: 'paxos',
    version: 4,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
      timings,
      positions: {
        'two-gates': createTwoGatesPosition(t.positions),
        'late-letter': createLateMessagePosition(t.positions),
      },
    },
    protocol,
    workload,
    // The safety of Paxos does not depend on clocks.
    faults: { plan: faultPlan, randomLimits: FAULT_LIMITS_WITH_CLOCKS, allowsClockFaults: true },
    scoring: {
      invariants,
      metrics,
      // A proposal, however wrong, does not make anyone reply before it is chosen.
      couldCause: ({ action }, { invariant }) => invariant !== 'chosen-before-said' || action.kind !== 'propose',
      // Proposing a value that no client requested violates validity without any fault.
      couldExpose: (_fault, { invariant }) => invariant !== 'validity',
    },
    buttons: createButtons(t.buttons),
    view: createView(t),
    play: createPlay(t.play),
    debrief: createDebrief(t.debrief),
  })

export const paxos = createMission(english)
export { paxos as mission }
