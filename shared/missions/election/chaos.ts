import type { MissionStep } from '../../sim/model/plan.ts'
import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import { max, usualLimits } from '../usual/limits.ts'
import { onLeader } from '../voting/on-leader.ts'

/**
 * What random plans may do here: everything but bending clocks, on which leases rest, and lies, which votes are not
 * made for. A link is slow by half a minute at most: longer than that, and old messages outlive the round.
 */
export const chaosLimits: RandomFaultLimits = {
  ...usualLimits,
  latency: { ...max(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 5_000] } },
  rate: { ...max(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
  'slow-node': { ...max(60_000), params: { workMs: [100, 8_000] } },
}

/**
 * The leader is cut off with a minority. The next one crashes, the third stands still, the fourth is cut off alone.
 * Where a class finds its first leader late, the waits keep these from coming all at once.
 */
export const chaos: readonly MissionStep[] = [
  onLeader(
    { atMs: 40_000, jitterMs: 10_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 40_000 },
    0,
  ),
  onLeader(
    { atMs: 100_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['leader'] }, durationMs: 25_000 },
    5_000,
  ),
  onLeader(
    { atMs: 146_000, jitterMs: 8_000, type: 'pause', params: { nodes: ['leader'] }, durationMs: 30_000 },
    10_000,
  ),
  onLeader(
    { atMs: 195_000, jitterMs: 10_000, type: 'partition', params: { side: ['leader'] }, durationMs: 35_000 },
    20_000,
  ),
]
