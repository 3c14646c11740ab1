// The mission `heartbeat`: failure detection with heartbeats and timeouts. Start reading at protocol.ts.

import type { Mission, RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './buttons.ts'
import { createDebrief } from './debrief.ts'
import { english } from './en.ts'
import type { HeartbeatText } from './en.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { protocol } from './protocol.ts'
import { timings } from './state.ts'
import type { HeartbeatTypes } from './state.ts'
import { createView } from './view.ts'

/**
 * Throughout the round, one heartbeat in five is delayed by one to four seconds, and B's links to A and C are much
 * slower than the others. About every half minute a node falls silent, because its messages are held, it crashes, it is
 * partitioned in one direction, or it is paused. Its peers cannot distinguish these causes.
 */
const faultPlan: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 0,
    type: 'latency',
    params: {
      from: ['all'],
      to: ['all'],
      extraMs: 2_500,
      spreadMs: 1_500,
      share: 20,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 290_000,
  },
  {
    do: 'fault',
    atMs: 5_000,
    type: 'latency',
    params: {
      from: ['B'],
      to: ['A', 'C'],
      extraMs: 8_000,
      spreadMs: 7_500,
      share: 60,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 285_000,
  },
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 2_000,
    type: 'hold',
    params: { from: ['any'], to: ['all'] },
    durationMs: 22_000,
  },
  { do: 'fault', atMs: 32_000, jitterMs: 5_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 24_000 },
  { do: 'fault', atMs: 66_000, jitterMs: 8_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 30_000 },
  {
    do: 'fault',
    atMs: 102_000,
    jitterMs: 6_000,
    type: 'one-way',
    params: { from: ['any'], to: ['all'] },
    durationMs: 24_000,
  },
  { do: 'fault', atMs: 126_000, jitterMs: 8_000, type: 'pause', params: { nodes: ['any'] }, durationMs: 30_000 },
  { do: 'fault', atMs: 166_000, jitterMs: 6_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 24_000 },
  {
    do: 'fault',
    atMs: 201_000,
    jitterMs: 8_000,
    type: 'one-way',
    params: { from: ['any'], to: ['half'] },
    durationMs: 35_000,
  },
  { do: 'fault', atMs: 222_000, jitterMs: 6_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 24_000 },
  {
    do: 'fault',
    atMs: 252_000,
    jitterMs: 6_000,
    type: 'hold',
    params: { from: ['any'], to: ['all'] },
    durationMs: 24_000,
  },
]

const { 'slow-node': _slowNode, ...otherLimits } = DEFAULT_FAULT_LIMITS

/**
 * The limits for random faults. They exclude the `slow-node` fault: a slow node's timers fire late, so the invariants
 * would exempt it for the whole fault.
 */
const randomLimits: RandomFaultLimits = {
  ...otherLimits,
  latency: { ...DEFAULT_FAULT_LIMITS.latency, ...lastsUpTo(90_000) },
  rate: { ...lastsUpTo(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
}

export const createMission = (t: HeartbeatText): Mission<HeartbeatTypes> =>
  defineMission<HeartbeatTypes>(t, {
    id: 'heartbeat',
    version: 7,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, timings },
    protocol,
    // The cluster has no clients: it only monitors itself.
    workload: {
      clientCount: () => 0,
      thinkTimeMs: () => [8_000, 16_000],
      deadlineMs: 20_000,
      operation: () => ({ kind: 'none' }),
    },
    // Nodes measure silence on their own clocks, and the invariants assume that those are accurate.
    faults: { plan: faultPlan, randomLimits, allowsClockFaults: false },
    scoring: {
      invariants,
      metrics,
    },
    buttons: createButtons(t.buttons),
    view: createView(t),
    debrief: createDebrief(t.debrief),
  })

export const heartbeat = createMission(english)
export { heartbeat as mission }
