import type { ChaosLimits } from '../../sim/model/scenario.ts'
import type { MissionStep } from '../../sim/model/plan.ts'

const most = (ms: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, ms] })

/** What random plans may do here: everything but lies and bent clocks, with which no node could keep a deadline. */
export const chaosLimits: ChaosLimits = {
  partition: most(60_000),
  'one-way': most(60_000),
  flapping: most(60_000),
  bridge: most(60_000),
  ring: most(60_000),
  latency: { ...most(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 8_000] } },
  loss: { ...most(60_000), params: { share: [5, 60] } },
  'burst-loss': most(60_000),
  duplicate: most(60_000),
  reorder: most(60_000),
  corrupt: { ...most(60_000), params: { share: [5, 60], damage: ['caught by a checksum'] } },
  rate: { ...most(60_000), params: { perMinute: [12, 60], queue: [0, 12] } },
  hold: most(30_000),
  crash: most(30_000),
  'power-cut': most(30_000),
  restart: { durationMs: [200, 5_000] },
  pause: most(45_000),
  'slow-node': { ...most(60_000), params: { workMs: [100, 5_000] } },
}

/**
 * Beside the desks, which close by themselves: one node is slow, then a few messages are very late, and at last a
 * few are lost. Nothing crashes: a tail needs no failure.
 */
export const chaos: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    lateMs: 8_000,
    type: 'slow-node',
    params: { nodes: ['any'], workMs: 1_000 },
    durationMs: 50_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    lateMs: 10_000,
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
    lateMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 4 },
    durationMs: 60_000,
  },
]
