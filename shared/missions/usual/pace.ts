import type { Mission } from '../../sim/model/mission.ts'

/**
 * How fast most missions run. A letter takes some seconds, so that a person can follow it. By hand (L0) time runs at
 * half its speed, and ten times as fast where students only set numbers (L3).
 */
export const usualPace: Pick<Mission, 'speed' | 'latency'> = {
  speed: level => (level === 'L0' ? 0.5 : level === 'L3' ? 10 : 1),
  latency: { shape: 'log-normal', medianMs: 2_500, leastMs: 1_500, mostMs: 6_000 },
}
