import type { MissionStep } from '../../sim/model/plan.ts'
import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import { limitsWithBentClocks } from '../usual/limits.ts'

/** What random plans may do here: everything but lies. Nothing that is safe rests on clocks, so they may be bent. */
export const chaosLimits: RandomFaultLimits = limitsWithBentClocks

const slowNode = {
  do: 'fault',
  type: 'latency',
  params: { from: ['any'], to: ['all'], extraMs: 8_000, spreadMs: 4_000, share: 100, shape: 'uniform', correlation: 0 },
} as const

/**
 * The letters of a slow node come when higher numbers have been promised. A minority is cut off, and comes back with
 * old numbers. The power fails at half of the nodes, whose promises must outlive it. At last another node is slow.
 */
export const chaos: readonly MissionStep[] = [
  { ...slowNode, atMs: 25_000, jitterMs: 10_000, durationMs: 60_000 },
  { do: 'fault', atMs: 110_000, jitterMs: 8_000, type: 'partition', params: { side: ['half'] }, durationMs: 25_000 },
  { do: 'fault', atMs: 175_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['half'] }, durationMs: 6_000 },
  { ...slowNode, atMs: 210_000, jitterMs: 10_000, durationMs: 60_000 },
]
