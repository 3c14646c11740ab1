import type { MissionStep } from '../../sim/model/plan.ts'
import { onLeader } from '../voting/on-leader.ts'

/**
 * Letters get lost, so that logs have gaps. The leader is cut off with a minority and goes on appending: after the heal
 * those entries are cut off. Letters overtake each other. A follower is cut off alone, and comes back with a high term
 * and a short log to ask for votes. Before the next leader is found the power of all fails: an election costs people
 * a minute, so these two share one.
 */
export const chaos: readonly MissionStep[] = [
  onLeader(
    {
      atMs: 28_000,
      jitterMs: 4_000,
      type: 'loss',
      params: { from: ['leader'], to: ['all'], share: 25 },
      durationMs: 24_000,
    },
    10_000,
  ),
  onLeader(
    { atMs: 64_000, jitterMs: 6_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 45_000 },
    10_000,
  ),
  {
    do: 'fault',
    atMs: 140_000,
    jitterMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 30, gap: 1 },
    durationMs: 35_000,
  },
  onLeader(
    { atMs: 175_000, jitterMs: 4_000, type: 'partition', params: { side: ['any-other'] }, durationMs: 40_000 },
    10_000,
  ),
  { do: 'fault', atMs: 234_000, jitterMs: 4_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 4_000 },
]
