import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { usualLimits } from '../usual/limits.ts'

/** What random plans may do here: everything but lies and bent clocks, with which no node could keep a deadline. */
export const chaosLimits: RandomFaultLimits = usualLimits

/**
 * Beside the desks, which close by themselves: one node is slow, then a few messages are very late, and at last a
 * few are lost. Nothing crashes: a tail needs no failure.
 */
export const chaos: readonly MissionStep[] = [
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
