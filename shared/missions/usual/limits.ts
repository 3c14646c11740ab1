import type { RandomFaultLimits } from '../../sim/model/mission.ts'

/** A fault of a random plan lasts from two seconds up to so many ms. */
export const max = (ms: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, ms] })

/** What random plans may do in most missions: everything but lies and bent clocks. */
export const usualLimits = {
  partition: max(60_000),
  'one-way': max(60_000),
  flapping: max(60_000),
  bridge: max(60_000),
  ring: max(60_000),
  latency: { ...max(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 8_000] } },
  loss: { ...max(60_000), params: { share: [5, 60] } },
  'burst-loss': max(60_000),
  duplicate: max(60_000),
  reorder: max(60_000),
  corrupt: { ...max(60_000), params: { share: [5, 60], damage: ['caught by a checksum'] } },
  rate: { ...max(60_000), params: { perMinute: [12, 60], queue: [0, 12] } },
  hold: max(30_000),
  crash: max(30_000),
  'power-cut': max(30_000),
  restart: { durationMs: [200, 5_000] },
  pause: max(45_000),
  'slow-node': { ...max(60_000), params: { workMs: [100, 5_000] } },
} as const satisfies RandomFaultLimits

const { 'slow-node': slowNode, ...others } = usualLimits

/** The same where nothing rests on clocks. Plans draw faults by their order, so pinned seeds depend on it. */
export const limitsWithBentClocks = {
  ...others,
  'clock-bump': { params: { byMs: [-20_000, 20_000] } },
  'slow-node': slowNode,
} as const satisfies RandomFaultLimits
