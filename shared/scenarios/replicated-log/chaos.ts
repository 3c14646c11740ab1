import type { MissionStep } from '../../sim/model/plan.ts'
import { onLeader } from '../voting/on-leader.ts'

/**
 * Letters get lost, so that logs have gaps. The leader is cut off with a minority and goes on appending: after the heal
 * those entries are cut off. A follower is cut off alone, and comes back with a high term and a short log to ask for
 * votes. Letters overtake each other, and at last the power of all fails.
 */
export const chaos: readonly MissionStep[] = [
  onLeader(
    {
      atMs: 20_000,
      lateMs: 4_000,
      type: 'loss',
      params: { from: ['leader'], to: ['all'], share: 25 },
      durationMs: 30_000,
    },
    3_000,
  ),
  onLeader(
    { atMs: 55_000, lateMs: 8_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 45_000 },
    10_000,
  ),
  onLeader(
    { atMs: 125_000, lateMs: 8_000, type: 'partition', params: { side: ['any-other'] }, durationMs: 36_000 },
    10_000,
  ),
  {
    do: 'fault',
    atMs: 185_000,
    lateMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 30, gap: 1 },
    durationMs: 55_000,
  },
  { do: 'fault', atMs: 245_000, lateMs: 8_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 4_000 },
]
