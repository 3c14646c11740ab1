import type { ChaosLimits } from '../../sim/model/scenario.ts'

/** A fault of a random plan lasts from two seconds up to so many ms. */
export const most = (ms: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, ms] })

/** What random plans may do in most missions: everything but lies and bent clocks. */
export const usualLimits = {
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
} as const satisfies ChaosLimits

const { 'slow-node': slowNode, ...others } = usualLimits

/** The same where nothing rests on clocks. Plans draw faults by their order, so pinned seeds depend on it. */
export const limitsWithBentClocks = {
  ...others,
  'clock-bump': { params: { byMs: [-20_000, 20_000] } },
  'slow-node': slowNode,
} as const satisfies ChaosLimits
