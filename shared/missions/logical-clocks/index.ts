// The mission `logical-clocks`: Lamport clocks, vector clocks and causal delivery. Start reading at protocol.ts.

import type { Workload, Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { Json } from '../../sim/model/types.ts'
import { FAULT_LIMITS_WITH_CLOCKS, handlesMessagesManually } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './play/buttons.ts'
import { createDebrief } from './play/bets.ts'
import { english } from './en.ts'
import type { LogicalClocksText } from './en.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createPlay } from './play/index.ts'
import { protocol } from './protocol.ts'
import { PURCHASE_ORDERS, timings, VERBS } from './state.ts'
import type { ClientSession, LogicalClocksTypes } from './state.ts'
import { createView } from './play/describe.ts'

/** Recovers the type of a value from `sessionFrom`, which the engine stores as plain JSON. */
function parseSession(session: Json): ClientSession | null {
  if (typeof session !== 'object' || session === null || !('id' in session)) return null
  const { id, timestamp } = session
  return typeof id === 'string' && Array.isArray(timestamp) ? { id, timestamp: timestamp.map(Number) } : null
}

/** Every second client only asks for comparisons, so that questions keep coming while a partition blocks the others. */
const asksComparisons = (client: number): boolean => client % 2 === 1

/**
 * From help level L2 on, each node has its own client that asks for comparisons. As many clients go from node to node
 * and place a random operation on a random order. Below L2, two clients place operations and one asks.
 */
const workload: Workload<LogicalClocksTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? 3 : 2 * nodes),
  homeSeat: (client, _nodes, level) =>
    asksComparisons(client) && !handlesMessagesManually(level) ? client >> 1 : null,
  thinkTimeMs: level => (handlesMessagesManually(level) ? [18_000, 26_000] : [11_000, 17_000]),
  // The first operations come early, so that there is soon something to compare.
  firstRequestMs: client => (asksComparisons(client) ? null : [1_000, 7_000]),
  deadlineMs: 40_000,
  sessionFrom: reply =>
    reply.kind === 'placed' ? { id: reply.entry.id, timestamp: [...reply.entry.timestamp] } : null,
  operation(client, n, rng, session) {
    if (asksComparisons(client)) return { kind: 'compare' }
    const key = `${client} ${n}`
    return {
      kind: 'place',
      verb: VERBS[rng.between('verb', key, 0, VERBS.length - 1)] ?? 'create',
      order: PURCHASE_ORDERS[rng.between('order', key, 0, PURCHASE_ORDERS.length - 1)] ?? 1,
      session: parseSession(session),
    }
  },
  // A node replies to both kinds of request without waiting for a quorum.
  // A comparison is the only request that reads the order of operations.
  guarantee: { name: 'causal consistency', invariants: ['causal-delivery', 'right-answer'] },
}

/** Messages are reordered for most of the round, and lost for part of it. A partition and a crash follow. */
const faultPlan: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 5_000,
    jitterMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 40, gap: 2 },
    durationMs: 215_000,
  },
  {
    do: 'fault',
    atMs: 55_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 20 },
    durationMs: 60_000,
  },
  { do: 'fault', atMs: 135_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 50_000 },
  { do: 'fault', atMs: 225_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 15_000 },
]

// A power failure can lose a timestamp that was not yet persisted, and so set back the clock of a correct node.
const { 'power-cut': _powerFailure, ...randomLimits } = FAULT_LIMITS_WITH_CLOCKS

export const createMission = (t: LogicalClocksText): Mission<LogicalClocksTypes> =>
  defineMission<LogicalClocksTypes>(t, {
    id: 'logical-clocks',
    version: 9,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, timings },
    protocol,
    workload,
    faults: { plan: faultPlan, randomLimits, allowsClockFaults: true },
    scoring: {
      invariants,
      metrics,
      couldCause,
      // A wrong timestamp or answer violates these invariants without any fault.
      couldExpose: (_fault, { invariant }) =>
        !['clock-condition', 'vector-exactness', 'right-answer'].includes(invariant),
      replicationProgress: { unit: t.progressUnit, of: disk => disk.log.length },
    },
    buttons: createButtons(t.buttons),
    view: createView(t),
    play: createPlay(t.play),
    debrief: createDebrief(t.debrief),
  })

export const logicalClocks = createMission(english)
export { logicalClocks as mission }
