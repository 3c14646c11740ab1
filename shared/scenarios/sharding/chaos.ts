import type { MissionStep } from '../../sim/model/plan.ts'
import type { ChaosLimits } from '../../sim/model/scenario.ts'

const most = (ms: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, ms] })

/** What random plans may do here: everything but lies and bent clocks, which would make a desk work faster. */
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

const loss = { do: 'fault', type: 'loss', params: { from: ['all'], to: ['all'], share: 20 } } as const

/** Letters are lost while the first ranges move. A node crashes: its ranges are away, not lost. Then loss again. */
export const chaos: readonly MissionStep[] = [
  { ...loss, atMs: 10_000, lateMs: 8_000, durationMs: 80_000 },
  { do: 'fault', atMs: 140_000, lateMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 30_000 },
  { ...loss, atMs: 200_000, lateMs: 10_000, durationMs: 60_000 },
]
