import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { countReachable } from '#shared/faults/effects.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { Level, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import type { ObservedCluster } from './instructor-model.ts'
import { isActiveAt } from './observed-faults.ts'

/** How long a condition must last before it is reported, in simulated ms. */
const SUSTAINED_MS = 10_000
/** Wall-clock time after which a single idle student is reported. Two or more are reported at once. */
const SINGLE_IDLE_MS = 30_000
/** How long a cluster's first violation is reported, in simulated ms. Later ones are left for the debrief. */
const FIRST_VIOLATION_MS = 60_000
/** Minimum simulated time between two reported violations. In a large class they come faster than anybody can read. */
const VIOLATION_GAP_MS_MIN = 15_000

/** A reason why a cluster needs the instructor's attention. */
export type AttentionItem = {
  cluster: number
  name: string
  /** The cluster's idle students. */
  idle: readonly IdleSeat[]
} & (
  | { kind: 'stuck'; forMs: SimMs }
  /**
   * The fault plan is waiting for a milestone: a cluster state, defined by the round's start position, that the
   * students must reach first. `held-up`: students are idle as well.
   */
  | { kind: 'awaits' | 'held-up'; milestone: string }
  | { kind: 'idle' | 'stood-in' }
  | { kind: 'away'; count: number }
  | { kind: 'leaders'; leaders: readonly NodeId[] }
  /** The cluster's first violation happened `forMs` ago. */
  | { kind: 'violation'; incident: Incident; forMs: SimMs }
)

const PRIORITY_ORDER: readonly AttentionItem['kind'][] = [
  'violation',
  'held-up',
  'stuck',
  'idle',
  'leaders',
  'awaits',
  'away',
  'stood-in',
]
const longestIdleMs = (seats: readonly IdleSeat[]): number => Math.max(0, ...seats.map(({ idleMs }) => idleMs))
const weightOf = (item: AttentionItem): number =>
  'forMs' in item ? item.forMs : longestIdleMs(item.idle) + item.idle.length

/** Returns the time of each cluster's first violation, unless it closely follows another that is returned. */
function findReportedTimes(clusters: readonly ObservedCluster[]): Map<number, SimMs> {
  const firsts = clusters.flatMap(({ cluster, firstUnsafeMs: atMs }) => (atMs === null ? [] : { cluster, atMs }))
  const reported: [number, SimMs][] = []
  for (const { cluster, atMs } of firsts.toSorted((a, b) => a.atMs - b.atMs))
    if (atMs - (reported.at(-1)?.[1] ?? -Infinity) >= VIOLATION_GAP_MS_MIN) reported.push([cluster, atMs])
  return new Map(reported)
}

/**
 * Returns whether some running node could exchange messages with a majority at a time. Otherwise the faults rule out a
 * leader, and no student can change that.
 */
function hasConnectedMajority({ nodes: ids, observer }: ObservedCluster, atMs: SimMs): boolean {
  // An intermittent fault is off in its odd phases, which leaves time for an election.
  const faults = observer.faults.filter(fault => isActiveAt(fault, atMs)).map(fault => ({ ...fault, phase: 1 }))
  return ids.some(node => 2 * countReachable(ids, faults, node) > ids.length)
}

/**
 * Returns at most one item for each cluster that needs attention. A cluster's first violation leads for a minute,
 * followed by stalled clusters (no leader, idle students). `nowMs` returns a cluster's simulated time, `awayCounts` has
 * the number of absent students per cluster, and `position` is the round's start position.
 */
export function findAttentionItems(
  mission: Mission,
  level: Level,
  clusters: readonly ObservedCluster[],
  idle: readonly IdleSeat[],
  nowMs: (cluster: ObservedCluster) => SimMs,
  awayCounts: readonly number[] = [],
  position?: StartPosition,
): AttentionItem[] {
  const electionDeadlineMs = mission.faults.leaderTracker?.expectedRecoveryMs(mission.setup.timings(level)) ?? Infinity
  const reportedTimes = findReportedTimes(clusters)
  const idleByCluster = groupBy(idle, ({ cluster }) => cluster)
  return clusters
    .flatMap((cluster): AttentionItem[] => {
      const atMs = nowMs(cluster)
      const leaders = cluster.leaders()
      const forMs = atMs - cluster.leadersSinceMs
      const idleSeats = idleByCluster.get(cluster.cluster) ?? []
      const botCoveredSeats = idleSeats.filter(item => item.hasStandIn)
      const base = {
        cluster: cluster.cluster,
        name: cluster.name,
        idle: idleSeats.filter(item => !item.hasStandIn),
      }
      if (cluster.ended) return []
      const milestone = position === undefined ? null : cluster.awaitedMilestone(position, atMs)
      const violatedForMs = atMs - (reportedTimes.get(cluster.cluster) ?? -Infinity)
      const incident = [cluster.shownIncident, ...cluster.incidents].find(
        other => other?.violation && isUnsafe(other.violation),
      )
      if (incident && violatedForMs < FIRST_VIOLATION_MS)
        return [{ ...base, kind: 'violation', incident, forMs: violatedForMs }]
      if (milestone !== null && base.idle.length > 0) return [{ ...base, kind: 'held-up', milestone }]
      if (milestone !== null) return [{ ...base, kind: 'awaits', milestone }]
      const stuckAfterMs = base.idle.length > 0 ? SUSTAINED_MS : electionDeadlineMs
      if (
        cluster.hasLeaderRole &&
        leaders.length === 0 &&
        forMs >= stuckAfterMs &&
        [atMs - stuckAfterMs, atMs].every(timeMs => hasConnectedMajority(cluster, timeMs))
      )
        return [{ ...base, kind: 'stuck', forMs }]
      if (base.idle.length > 1 || longestIdleMs(base.idle) >= SINGLE_IDLE_MS)
        return [{ ...base, idle: idleSeats, kind: 'idle' }]
      if (leaders.length > 1 && forMs >= SUSTAINED_MS) return [{ ...base, kind: 'leaders', leaders }]
      // Bots keep this cluster going, but its students learn nothing.
      const count = awayCounts[cluster.cluster] ?? 0
      if (count > 1) return [{ ...base, kind: 'away', count }]
      return botCoveredSeats.length > 1 ? [{ ...base, idle: botCoveredSeats, kind: 'stood-in' }] : []
    })
    .toSorted(
      (a, b) =>
        PRIORITY_ORDER.indexOf(a.kind) - PRIORITY_ORDER.indexOf(b.kind) ||
        weightOf(b) - weightOf(a) ||
        a.cluster - b.cluster,
    )
}
