import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Position } from '#shared/sim/model/shown/position.ts'
import type { Level, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import type { ClusterSeen } from './cockpit.ts'
import type { BreachSeen } from './observer.ts'

/** A reason has to last so long before it asks for the instructor, in simulated ms. */
const LASTS_MS = 10_000
/** One student who lets things wait is a reason after so long, in wall ms. Two are one as soon as they are seen. */
const ALONE_IDLE_MS = 30_000
/** A breach is news for so long, in simulated ms. After that it is for the debrief. */
const NEWS_MS = 30_000

/** Why a cluster needs its instructor now. */
export type Need = {
  cluster: number
  name: string
  /** Who lets things wait there. */
  idle: readonly IdleSeat[]
} & (
  | { kind: 'stuck'; forMs: SimMs }
  /** The plan of a start position waits. `held-up`: while students are idle. */
  | { kind: 'awaits' | 'held-up'; milestone: string }
  | { kind: 'idle' | 'stood-in' }
  | { kind: 'away'; count: number }
  | { kind: 'leaders'; leaders: readonly NodeId[] }
  | { kind: 'breach'; breach: BreachSeen }
)

const ORDER: readonly Need['kind'][] = ['held-up', 'stuck', 'idle', 'leaders', 'breach', 'awaits', 'away', 'stood-in']
const longest = (seats: readonly IdleSeat[]): number => Math.max(0, ...seats.map(({ forMs }) => forMs))
const weightOf = (need: Need): number => (need.kind === 'stuck' ? need.forMs : longest(need.idle) + need.idle.length)

/**
 * The clusters that need their instructor, first those where nothing goes on: nobody leads, then students who do
 * nothing. What broke comes after, since it is for the debrief. Each cluster once; none while all is well. `nowMs`:
 * the simulated time of a cluster. `away`: by cluster, for how many absent students bots play. `position`: where
 * the round began.
 */
export function needsOf(
  scenario: Scenario,
  level: Level,
  clusters: readonly ClusterSeen[],
  idle: readonly IdleSeat[],
  nowMs: (cluster: ClusterSeen) => SimMs,
  away: readonly number[] = [],
  position?: Position,
): Need[] {
  const soonMs = scenario.leading?.soonMs(scenario.timings(level)) ?? Infinity
  return clusters
    .flatMap((cluster): Need[] => {
      const atMs = nowMs(cluster)
      const leaders = cluster.leaders()
      const forMs = atMs - cluster.leadersSinceMs
      const here = idle.filter(one => one.cluster === cluster.cluster)
      const stoodIn = here.filter(one => one.isStoodIn)
      const own = {
        cluster: cluster.cluster,
        name: cluster.name,
        idle: here.filter(one => !one.isStoodIn),
      }
      if (cluster.ended) return []
      const milestone = position === undefined ? null : cluster.awaited(position, atMs)
      const breach = cluster.above.breaches.findLast(one => one.severity === 'severe' && one.atMs > atMs - NEWS_MS)
      if (milestone !== null && own.idle.length > 0) return [{ ...own, kind: 'held-up', milestone }]
      if (milestone !== null && breach === undefined) return [{ ...own, kind: 'awaits', milestone }]
      if (cluster.led && leaders.length === 0 && forMs >= (own.idle.length > 0 ? LASTS_MS : soonMs))
        return [{ ...own, kind: 'stuck', forMs }]
      if (own.idle.length > 1 || longest(own.idle) >= ALONE_IDLE_MS) return [{ ...own, idle: here, kind: 'idle' }]
      if (leaders.length > 1 && forMs >= LASTS_MS) return [{ ...own, kind: 'leaders', leaders }]
      if (breach !== undefined) return [{ ...own, kind: 'breach', breach }]
      // Bots keep this cluster going, but its students learn nothing.
      const count = away[cluster.cluster] ?? 0
      if (count > 1) return [{ ...own, kind: 'away', count }]
      return stoodIn.length > 1 ? [{ ...own, idle: stoodIn, kind: 'stood-in' }] : []
    })
    .toSorted(
      (a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) || weightOf(b) - weightOf(a) || a.cluster - b.cluster,
    )
}
