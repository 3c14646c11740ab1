import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { awaitedMilestone } from '#shared/chaos/awaited-milestone.ts'
import { watchLeaderless } from '#shared/chaos/leaderless.ts'
import type { LeaderlessInterval } from '#shared/chaos/leaderless.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { createMetricFolds, foldMissionMetrics } from '#shared/analysis/mission-metrics.ts'
import { foldMetrics, metricsOf, createMetricsState } from '#shared/analysis/metrics.ts'
import type { LoadTimeSeries } from '#shared/analysis/metrics.ts'
import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { compareCauses } from '#shared/analysis/root-cause.ts'
import type { CauseSummary } from '#shared/analysis/root-cause.ts'
import { isServed } from '#shared/analysis/served.ts'
import { createHistogram, percentileMs, recordDuration } from '#shared/sim/model/histogram.ts'
import { isListed, watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import type { Level, NodeId, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import type { InstructorCluster, ActivePlan, MessagesToClient } from '#shared/wire/messages.ts'
import { createClusterObserver } from './observer.ts'
import type { ClusterObserver } from './observer.ts'
import { createClusterClock } from './cluster-clock.ts'
import type { ClusterClock } from './cluster-clock.ts'

/** How long packets are retained. The instructor view shows only the present. */
const PACKET_RETENTION_MS = 60_000
/**
 * Facts retained per cluster, about 15 minutes of a busy one, so that the instructor can step through a violation's
 * witness (the facts that demonstrate it).
 */
const RECENT_FACTS_MAX = 4_096
/** Minimum interval between panel updates while facts stream in. A violation must appear within a second. */
export const PANEL_REFRESH_MS = 100

export interface InvariantStatusView {
  invariant: string
  name: string
  description: string
  status: InvariantOutcome
}
export interface MetricReading {
  id: string
  title: string
  unit: Metric['unit']
  value: number | null
  objective: Metric['objective']
}
/** A root cause and its cluster, for the class-wide feed. */
export interface FeedItem {
  cluster: number
  clusterName: string
  cause: CauseSummary
}

/** The instructor's view of one cluster, computed incrementally from its facts. */
export interface ObservedCluster {
  readonly cluster: number
  readonly name: string
  readonly nodes: readonly NodeId[]
  readonly observer: ClusterObserver
  /** Indexed by seat. The array is replaced whenever a badge changes. */
  readonly badges: readonly NodeBadge[]
  readonly clock: ClusterClock
  readonly ended: boolean
  readonly hasLeaderRole: boolean
  /** Returns the current leaders. The fault target `leader` resolves to the first. */
  leaders(): readonly NodeId[]
  /** Returns the longest period without a leader up to `nowMs`, or null if there was none. */
  leaderless(nowMs: SimMs): LeaderlessInterval | null
  /** When the number of leaders last changed between none, one and several. */
  readonly leadersSinceMs: SimMs
  /** The ids of the faults that started while nobody led. Empty in a mission without leaders. */
  readonly leaderlessFaults: ReadonlySet<string>
  /** Returns when a student last acted at the node, or null if never. */
  lastActionMs(node: NodeId): SimMs | null
  /** The fault plans that were started and not cancelled. */
  readonly plans: readonly ActivePlan[]
  /**
   * Returns the milestone that the fault plans are waiting for, or null. A milestone is a cluster state that the start
   * position defines.
   */
  awaitedMilestone(position: StartPosition, nowMs: SimMs): string | null
  /** The result so far. The server computes it, because that needs the state of every node. */
  readonly result: RoundResult
  /** The root causes of the violations, in the order of `compareCauses`. */
  readonly causes: readonly CauseSummary[]
  /** Returns the 99th percentile of the served requests' latency, or null if none was served. */
  p99Ms(): SimMs | null
  invariantStatuses(nowMs: SimMs): InvariantStatusView[]
  missionMetrics(nowMs: SimMs): MetricReading[]
  /** Returns latency, errors, queue lengths and similar over the last few minutes. */
  metrics(): LoadTimeSeries
  /** Returns a recent fact by number, or null if it is no longer retained. */
  fact(n: number): Fact | null
}

/**
 * The instructor page's state of a round, built from server messages. `version` increments when panels should
 * re-render. The caller passes in the wall-clock time.
 */
export interface InstructorModel {
  readonly version: ReadonlySignal<number>
  /** The round's mission. During the debrief, the lobby may already name the next one. */
  readonly mission: Mission
  readonly clusters: readonly ObservedCluster[]
  /** Replaces all state. */
  applySnapshot(message: Pick<MessagesToClient['instructorView'], 'clusters'>, wallMs: number): void
  /** Returns `gap` if facts are missing, in which case the page must request a new snapshot. */
  applyFacts(message: MessagesToClient['facts'], wallMs: number): 'taken' | 'gap'
  plans(message: MessagesToClient['plans']): void
  applyResult(message: MessagesToClient['clusterResult']): void
  applyTimes(message: MessagesToClient['times'], wallMs: number): void
  setSpeed(speed: number, wallMs: number): void
  /** Returns up to `limit` root causes from all clusters, in the order of `compareCauses`. */
  feed(limit: number): FeedItem[]
  /** Returns the number of violations in all clusters, including those that cost no star. */
  violationCount(): number
  /** Cancels the pending refresh. */
  close(): void
}

interface MutableCluster extends ObservedCluster {
  leadersSinceMs: SimMs
  badges: readonly NodeBadge[]
  ended: boolean
  plans: readonly ActivePlan[]
  result: RoundResult
  causes: readonly CauseSummary[]
  applyFacts(facts: readonly PackedFact[]): boolean
}

export function createInstructorModel(mission: Mission, level: Level): InstructorModel {
  const version = signal(0)
  let speed = 0
  let clusters: MutableCluster[] = []
  let timer: ReturnType<typeof setTimeout> | null = null
  const scheduleRefresh = (): void => {
    timer ??= setTimeout(() => {
      timer = null
      version.value++
    }, PANEL_REFRESH_MS)
  }
  return {
    version,
    mission,
    get clusters() {
      return clusters
    },
    applySnapshot(message, wallMs) {
      clusters = message.clusters.map(item => {
        const cluster = observeCluster(item, mission, level, wallMs)
        cluster.clock.setSpeed(speed, wallMs)
        return cluster
      })
      scheduleRefresh()
    },
    applyFacts(message, wallMs) {
      const cluster = clusters.find(item => item.cluster === message.cluster)
      if (cluster === undefined || !cluster.applyFacts(message.facts)) return 'gap'
      if (Object.keys(message.badges).length > 0)
        cluster.badges = cluster.badges.map((badge, seat) => message.badges[cluster.nodes[seat] ?? ''] ?? badge)
      cluster.clock.sync(message.nowMs, wallMs)
      scheduleRefresh()
      return 'taken'
    },
    plans(message) {
      const cluster = clusters.find(item => item.cluster === message.cluster)
      if (cluster !== undefined) cluster.plans = message.plans
      scheduleRefresh()
    },
    applyResult(message) {
      const cluster = clusters.find(item => item.cluster === message.cluster)
      if (cluster === undefined) return
      cluster.result = message.result
      cluster.causes = message.causes ?? cluster.causes
      scheduleRefresh()
    },
    applyTimes(message, wallMs) {
      message.nowMs.forEach((nowMs, index) => clusters[index]?.clock.sync(nowMs, wallMs))
    },
    setSpeed(next, wallMs) {
      speed = next
      for (const item of clusters) item.clock.setSpeed(next, wallMs)
      scheduleRefresh()
    },
    feed: limit =>
      clusters
        .flatMap(({ cluster, name, causes }) => causes.map(cause => ({ cluster, clusterName: name, cause })))
        .toSorted((a, b) => compareCauses(a.cause, b.cause))
        .slice(0, limit),
    violationCount: () =>
      clusters.flatMap(({ causes }) => causes).reduce((sum, cause) => sum + cause.violationCount, 0),
    close() {
      if (timer !== null) clearTimeout(timer)
    },
  }
}

function observeCluster(start: InstructorCluster, mission: Mission, level: Level, wallMs: number): MutableCluster {
  const { nodes, seed, clusterParams } = start
  const round = { seed, settings: { nodes: nodes.length, level, chosen: clusterParams } }
  const latencies = createHistogram()
  const coverage = watchCoverage(mission, round)
  const missionMetrics = createMetricFolds(mission, round)
  const metrics = createMetricsState(nodes)
  const leaders = watchLeaders(mission)
  const leaderless = watchLeaderless(mission)
  const lastActionByNode = new Map<NodeId, SimMs>()
  /** Indexed by seat. In a round with a start position, each disk is reported at time 0. */
  const disks: MissionTypes['disk'][] = []
  let previousLeaderCount = 0
  const leaderlessFaults = new Set<string>()
  /** Ring buffer, indexed by fact number. */
  const recentFacts: Fact[] = []
  const packer = new FactPacker()
  let nextFactNo = start.facts[0]?.n ?? 0
  const observed: MutableCluster = {
    cluster: start.cluster,
    name: start.name,
    nodes,
    badges: start.badges,
    plans: start.plans,
    awaitedMilestone: ({ milestones }, nowMs) =>
      awaitedMilestone(observed.plans, nowMs, name => milestones?.[name]?.isReached(disks) ?? true),
    result: start.result,
    causes: start.causes,
    ended: false,
    hasLeaderRole: mission.faults.leaderTracker !== undefined,
    leaders: () => leaders.current(),
    leaderless: nowMs => leaderless.longest(nowMs),
    leadersSinceMs: 0,
    leaderlessFaults,
    lastActionMs: node => lastActionByNode.get(node) ?? null,
    observer: createClusterObserver(nodes, mission, PACKET_RETENTION_MS, start.clockOffsetsMs),
    clock: createClusterClock(start.nowMs, wallMs),
    applyFacts(facts) {
      // After a gap the server resends everything, so facts may arrive twice.
      const packed = facts.filter(fact => fact.n >= nextFactNo)
      const first = packed[0]
      if (first === undefined) return true
      if (first.n !== nextFactNo || packed.some((fact, index) => fact.n !== first.n + index)) return false
      const unpacked = packed.map(fact => packer.unpack(fact))
      nextFactNo += unpacked.length
      observed.observer.add(unpacked)
      for (const fact of unpacked) {
        if (fact.kind === 'fault-started' && observed.hasLeaderRole && previousLeaderCount === 0)
          leaderlessFaults.add(fact.fault)
        leaders.onFact(fact)
        leaderless.observe(fact)
        const leaderCount = Math.min(2, leaders.current().length)
        if (leaderCount !== previousLeaderCount) observed.leadersSinceMs = fact.atMs
        previousLeaderCount = leaderCount
        if (fact.kind === 'acted' && fact.rule === null) lastActionByNode.set(fact.node, fact.atMs)
        if (fact.kind === 'stored') disks[nodes.indexOf(fact.node)] = fact.disk
        if (fact.kind === 'replied' && isServed(mission, fact)) recordDuration(latencies, fact.tookMs)
        coverage.onFact(fact)
        foldMetrics(metrics, fact, mission)
        recentFacts[fact.n % RECENT_FACTS_MAX] = fact
        foldMissionMetrics(missionMetrics, fact)
        if (fact.kind === 'ended') observed.ended = true
      }
      return true
    },
    p99Ms: () => percentileMs(latencies, 99),
    metrics: () => metricsOf(metrics, mission),
    fact: n => {
      const fact = recentFacts[n % RECENT_FACTS_MAX]
      return fact?.n === n ? fact : null
    },
    invariantStatuses: nowMs =>
      Object.entries(mission.scoring.invariants)
        .filter(([id, invariant]) => isListed(invariant, coverage.outcomeOf(id, nowMs)))
        .map(([invariant, { name, statement }]) => ({
          invariant,
          name,
          description: statement,
          status: coverage.outcomeOf(invariant, nowMs),
        })),
    missionMetrics: nowMs =>
      missionMetrics.map(({ id, metric, state }) => ({
        id,
        title: metric.title,
        unit: metric.unit,
        value: metric.value(state, nowMs),
        objective: metric.objective,
      })),
  }
  observed.applyFacts(start.facts)
  return observed
}
