// The mission `latency-budget`: tail latency in a service that fans out its requests. Start reading at protocol.ts.

import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, handlesMessagesManually } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './buttons.ts'
import { createDebrief } from './debrief.ts'
import { english } from './en.ts'
import type { LatencyBudgetText } from './en.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { protocol } from './protocol.ts'
import { CLIENT_DEADLINE_MS, timings } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'
import { createView } from './view.ts'

/**
 * In addition to the periodic stalls, one node is slow, then 4% of the messages are very late, and then 4% are lost. No
 * node crashes, to show that a long tail needs no outage.
 */
const faultPlan: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    jitterMs: 8_000,
    type: 'slow-node',
    params: { nodes: ['any'], workMs: 1_000 },
    durationMs: 50_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'latency',
    params: {
      from: ['all'],
      to: ['all'],
      extraMs: 25_000,
      spreadMs: 5_000,
      share: 4,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 60_000,
  },
  {
    do: 'fault',
    atMs: 200_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 4 },
    durationMs: 60_000,
  },
]

export const createMission = (t: LatencyBudgetText): Mission<LatencyBudgetTypes> =>
  defineMission<LatencyBudgetTypes>(t, {
    id: 'latency-budget',
    version: 1,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, defaultLevel: 'L3', timings },
    protocol,
    workload: {
      clientCount: (nodes, level) => (level === 'L3' ? 2 * nodes : nodes),
      thinkTimeMs: level =>
        level === 'L3' ? [6_000, 12_000] : handlesMessagesManually(level) ? [12_000, 18_000] : [8_000, 14_000],
      deadlineMs: CLIENT_DEADLINE_MS,
      operation: (client, n, rng, _session, { hedgeDelayMs, giveUpDelayMs }) => ({
        kind: 'page',
        page: rng.between('page', `${client} ${n}`, 10, 99),
        hedgeDelayMs,
        giveUpDelayMs,
      }),
      outcome: ({ kind }) => (kind === 'complete' ? 'served' : 'refused'),
    },
    faults: {
      plan: faultPlan,
      randomLimits: DEFAULT_FAULT_LIMITS,
      // A node with a faulty clock could not meet its deadlines.
      allowsClockFaults: false,
    },
    scoring: { invariants, metrics },
    buttons: createButtons(t.buttons),
    view: createView(t),
    debrief: createDebrief(t.debrief),
  })

export const latencyBudget = createMission(english)
export { latencyBudget as mission }
