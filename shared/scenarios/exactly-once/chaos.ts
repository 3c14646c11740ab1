import type { ChaosLimits } from '../../sim/model/scenario.ts'
import type { MissionStep } from '../../sim/model/plan.ts'

const most = (ms: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, ms] })

/** What random plans may do here: everything but lies and bent clocks, by which the desk would work faster. */
export const chaosLimits: ChaosLimits = {
  partition: most(60_000),
  'one-way': most(60_000),
  flapping: most(60_000),
  bridge: most(60_000),
  ring: most(60_000),
  latency: { ...most(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 8_000] } },
  loss: { ...most(90_000), params: { share: [5, 60] } },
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
 * The network copies some of the first charges. Then each story of a silence has its time. Charges and answers are
 * lost. Charges are kept back, and reach the bank all at once. Its answers alone are lost, and it crashes before the
 * tills have tried again. At last one till does not reach it.
 */
export const chaos: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 1_000,
    lateMs: 2_000,
    type: 'duplicate',
    params: { from: ['all'], to: ['bank'], share: 50 },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 14_000,
    lateMs: 6_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 30 },
    durationMs: 50_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    lateMs: 10_000,
    type: 'hold',
    params: { from: ['all'], to: ['bank'] },
    durationMs: 28_000,
  },
  {
    do: 'fault',
    atMs: 185_000,
    lateMs: 5_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 15_000,
  },
  { do: 'fault', atMs: 196_000, lateMs: 4_000, type: 'crash', params: { nodes: ['bank'] }, durationMs: 10_000 },
  {
    do: 'fault',
    atMs: 245_000,
    lateMs: 10_000,
    type: 'one-way',
    params: { from: ['any-till'], to: ['bank'] },
    durationMs: 35_000,
  },
]
