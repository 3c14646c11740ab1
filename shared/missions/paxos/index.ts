// The mission `paxos`: one instance of single-decree Paxos chooses each flight's gate. Start reading at protocol.ts.

import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/legacy-mission.ts'
import { english } from './en.ts'
import type { PaxosText } from './en.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createDebrief } from './play/bets.ts'
import { createButtons } from './play/buttons.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createLateMessagePosition } from './positions/late-message.ts'
import { createTwoGatesPosition } from './positions/two-gates.ts'
import { protocol } from './protocol.ts'
import { timings } from './state.ts'
import type { PaxosTypes } from './state.ts'
import { workload } from './workload.ts'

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
