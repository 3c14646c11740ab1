import type { Mission } from '#shared/sim/model/scenario.ts'
import type { StartPosition } from '#shared/sim/model/shown/position.ts'
import type { Level, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import type { ClusterSeen } from './cockpit.ts'
import type { ObservedViolation } from './observer.ts'

/** How long a condition must last before it is reported, in simulated ms. */
const LASTS_MS = 10_000
/** Wall-clock time after which a single idle student is reported. Two or more are reported at once. */
const ALONE_IDLE_MS = 30_000
/** How long a violation is reported, in simulated ms. Older ones are left for the debrief. */
const NEWS_MS = 30_000

/** A reason why a cluster needs the instructor's attention. */
export type Need = {
  cluster: number
  name: string
  /** The cluster's idle students. */
  idle: readonly IdleSeat[]
} & (
  | { kind: 'stuck'; forMs: SimMs }
  /** The start position's plan is waiting for a milestone. `held-up`: students are idle as well. */
  | { kind: 'awaits' | 'held-up'; milestone: string }
  | { kind: 'idle' | 'stood-in' }
  | { kind: 'away'; count: number }
  | { kind: 'leaders'; leaders: readonly NodeId[] }
  | { kind: 'breach'; violation: ObservedViolation }
)

const ORDER: readonly Need['kind'][] = ['held-up', 'stuck', 'idle', 'leaders', 'breach', 'awaits', 'away', 'stood-in']
const longest = (seats: readonly IdleSeat[]): number => Math.max(0, ...seats.map(({ idleMs: forMs }) => forMs))
const weightOf = (need: Need): number => (need.kind === 'stuck' ? need.forMs : longest(need.idle) + need.idle.length)

/**
 * Returns at most one item for each cluster that needs attention. Stalled clusters (no leader, idle students) come
 * before violations, which can wait for the debrief. `nowMs` returns a cluster's simulated time, `awayCounts` has the
 * number of absent students per cluster, and `position` is the round's start position.
 */
export function needsOf(
  mission: Mission,
  level: Level,
  clusters: readonly ClusterSeen[],
  idle: readonly IdleSeat[],
  nowMs: (cluster: ClusterSeen) => SimMs,
  away: readonly number[] = [],
  position?: StartPosition,
): Need[] {
  const soonMs = mission.leading?.expectedRecoveryMs(mission.timings(level)) ?? Infinity
  return clusters
    .flatMap((cluster): Need[] => {
      const atMs = nowMs(cluster)
      const leaders = cluster.leaders()
      const forMs = atMs - cluster.leadersSinceMs
      const here = idle.filter(one => one.cluster === cluster.cluster)
      const stoodIn = here.filter(one => one.hasStandIn)
      const own = {
        cluster: cluster.cluster,
        name: cluster.name,
        idle: here.filter(one => !one.hasStandIn),
      }
      if (cluster.ended) return []
      const milestone = position === undefined ? null : cluster.awaited(position, atMs)
      const violation = cluster.above.violations.findLast(one => one.severity === 'severe' && one.atMs > atMs - NEWS_MS)
      if (milestone !== null && own.idle.length > 0) return [{ ...own, kind: 'held-up', milestone }]
      if (milestone !== null && violation === undefined) return [{ ...own, kind: 'awaits', milestone }]
      if (cluster.led && leaders.length === 0 && forMs >= (own.idle.length > 0 ? LASTS_MS : soonMs))
        return [{ ...own, kind: 'stuck', forMs }]
      if (own.idle.length > 1 || longest(own.idle) >= ALONE_IDLE_MS) return [{ ...own, idle: here, kind: 'idle' }]
      if (leaders.length > 1 && forMs >= LASTS_MS) return [{ ...own, kind: 'leaders', leaders }]
      if (violation !== undefined) return [{ ...own, kind: 'breach', violation }]
      // Bots keep this cluster going, but its students learn nothing.
      const count = away[cluster.cluster] ?? 0
      if (count > 1) return [{ ...own, kind: 'away', count }]
      return stoodIn.length > 1 ? [{ ...own, idle: stoodIn, kind: 'stood-in' }] : []
    })
    .toSorted(
      (a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) || weightOf(b) - weightOf(a) || a.cluster - b.cluster,
    )
}
