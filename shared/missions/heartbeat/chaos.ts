import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { max, usualLimits } from '../usual/limits.ts'

const { 'slow-node': _slowNode, ...withQuickNodes } = usualLimits

/**
 * What random plans may do here: everything but bending clocks, by which silence is measured, lies, and slow nodes: who
 * takes seconds for every beat is late for its own alarms, and is not judged for that time.
 */
export const chaosLimits: RandomFaultLimits = {
  ...withQuickNodes,
  latency: { ...usualLimits.latency, ...max(90_000) },
  rate: { ...max(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
}

/**
 * All the time one heartbeat in five is late by one to four seconds, and one link is much slower than the others. Every
 * half minute a node falls silent: held back, crashed, cut off one way, or paused. The nine silences look alike.
 */
export const chaos: readonly MissionStep[] = [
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
