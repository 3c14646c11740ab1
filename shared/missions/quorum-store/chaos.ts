import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { limitsWithBentClocks } from '../usual/limits.ts'

/**
 * What random plans may do here: everything but lies. Nothing of what is right rests on clocks, so they may be bent.
 */
export const chaosLimits: RandomFaultLimits = limitsWithBentClocks

/**
 * One clock runs ahead. A minority is cut off, then one node's messages are slow. The power fails everywhere, and at
 * last one node is cut off alone.
 */
export const chaos: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    jitterMs: 8_000,
    type: 'clock-bump',
    params: { nodes: ['any'], byMs: 15_000 },
    durationMs: 10_000,
  },
  { do: 'fault', atMs: 55_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 40_000 },
  {
    do: 'fault',
    atMs: 120_000,
    jitterMs: 10_000,
    type: 'latency',
    params: {
      from: ['any'],
      to: ['all'],
      extraMs: 12_000,
      spreadMs: 4_000,
      share: 100,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 40_000,
  },
  { do: 'fault', atMs: 195_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 4_000 },
  { do: 'fault', atMs: 225_000, jitterMs: 10_000, type: 'partition', params: { side: ['any'] }, durationMs: 35_000 },
]
