// The speed, cluster sizes, latency and fault limits that most missions use.

import type { RandomFaultLimits } from '../../sim/model/mission-model.ts'
import type { ClusterParameter } from '../../sim/model/mission.ts'
import type { MissionStep, PlannedFault } from '../../sim/model/plan.ts'
import type { LatencyDistribution, Level } from '../../sim/model/types.ts'

/**
 * Returns the simulation speed for a help level: half speed at L0, where students do everything, and normal speed at
 * L1 and L2. Nobody plays at L3, whose speed only makes each minute of a headless run ten simulated ones.
 */
export const defaultSpeed = (level: Level): number => (level === 'L0' ? 0.5 : level === 'L3' ? 10 : 1)

export const DEFAULT_CLUSTER_SIZES = { min: 3, defaultCount: 5, max: 7 }

/** Returns a cluster parameter that is off (0) by default, or on (1). */
export const switchParameter = ({ label, hint }: { label: string; hint: string }): ClusterParameter => ({
  label,
  switchHint: hint,
  min: 0,
  max: () => 1,
  defaultValue: () => 0,
})

/** Messages take seconds, so that a person can follow them. */
export const DEFAULT_LATENCY: LatencyDistribution = {
  shape: 'log-normal',
  medianMs: 2_500,
  minMs: 1_500,
  maxMs: 6_000,
}

/** Returns whether students handle messages themselves at this help level. They can then serve fewer clients. */
export const handlesMessagesManually = (level: Level): boolean => level === 'L0' || level === 'L1'

/** Limits a random fault to last from two seconds to `maxMs`. */
export const lastsUpTo = (maxMs: number): { durationMs: readonly [number, number] } => ({ durationMs: [2_000, maxMs] })

/** Allows every fault in random plans, except clock faults. */
export const DEFAULT_FAULT_LIMITS = {
  partition: lastsUpTo(60_000),
  'one-way': lastsUpTo(60_000),
  flapping: lastsUpTo(60_000),
  bridge: lastsUpTo(60_000),
  ring: lastsUpTo(60_000),
  latency: { ...lastsUpTo(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 8_000] } },
  loss: { ...lastsUpTo(60_000), params: { share: [5, 60] } },
  'burst-loss': lastsUpTo(60_000),
  duplicate: lastsUpTo(60_000),
  reorder: lastsUpTo(60_000),
  corrupt: { ...lastsUpTo(60_000), params: { share: [5, 60] } },
  rate: { ...lastsUpTo(60_000), params: { perMinute: [12, 60], queue: [0, 12] } },
  hold: lastsUpTo(30_000),
  crash: lastsUpTo(30_000),
  'power-cut': lastsUpTo(30_000),
  restart: { durationMs: [200, 5_000] },
  pause: lastsUpTo(45_000),
  'slow-node': { ...lastsUpTo(60_000), params: { workMs: [100, 5_000] } },
} as const satisfies RandomFaultLimits

const { 'slow-node': slowNode, ...otherLimits } = DEFAULT_FAULT_LIMITS

/**
 * The default limits plus clock jumps, for protocols that do not depend on clocks. Random fault plans pick a fault by
 * its index among these keys, so their order affects every seeded run.
 */
export const FAULT_LIMITS_WITH_CLOCKS = {
  ...otherLimits,
  'clock-bump': { params: { byMs: [-20_000, 20_000] } },
  'slow-node': slowNode,
} as const satisfies RandomFaultLimits

/** Returns a plan step that waits until some node has been leader for `leaderForMs`, and then starts the fault. */
export const onceLeaderExists = (
  fault: Omit<PlannedFault, 'do' | 'when'> & { jitterMs: number },
  leaderForMs: number,
): MissionStep => ({ do: 'fault', ...fault, when: { kind: 'leader', forMs: leaderForMs } })
