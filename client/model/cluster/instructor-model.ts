import { signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import { awaitedMilestone } from '#shared/chaos/awaited-milestone.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import type { SpecialNodes } from '#shared/chaos/selectors.ts'
import { createMetricFolds, foldMissionMetrics } from '#shared/analysis/mission-metrics.ts'
import { foldMetrics, metricsOf, createMetricsState } from '#shared/analysis/metrics.ts'
import { FaultEffects } from '#shared/analysis/fault-effects.ts'
import type { ExposedCounts } from '#shared/analysis/fault-effects.ts'
import type { LoadTimeSeries } from '#shared/analysis/metrics.ts'
import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { isNotable, rankIncidents } from '#shared/analysis/incidents/ranking.ts'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import type { Highlight } from '#shared/sim/model/incident.ts'
import { isServed } from '#shared/analysis/served.ts'
import { createHistogram, percentileMs, recordDuration } from '#shared/sim/model/histogram.ts'
import { isListed, watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import type { FactNo, Level, NodeId, MissionTypes, Roles, SimMs } from '#shared/sim/model/types.ts'
import type { InstructorCluster, ActivePlan, MessagesToClient } from '#shared/wire/messages.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { createClusterClock } from './cluster-clock.ts'
import type { ClusterClock } from './cluster-clock.ts'
import { createClusterObserver, PACKET_RETENTION_MS } from './observer.ts'
import type { ClusterObserver } from './observer.ts'
import { badgesOfSubject } from './subject-badges.ts'

/** Facts retained per cluster, so that the instructor can drop a message that was sent long ago. */
const RECENT_FACTS_MAX = 4_096
/** The facts that the stage needs however old they are. */
const LASTING_KINDS: ReadonlySet<Fact['kind']> = new Set([
  'fault-started',
  'fault-toggled',
  'fault-extended',
  'fault-ended',
  'clock-changed',
  'crashed',
  'restarted',
  'paused',
  'resumed',
])
/** Minimum interval between two increments of `version`. */
export const PANEL_REFRESH_MS = 100

export interface InvariantStatusView {
  invariant: string
  name: string
  description: string
  status: InvariantOutcome
}
export interface MetricReading extends Pick<Metric, 'title' | 'unit' | 'objective'> {
  id: string
  value: number | null
}

/** A message that the instructor dropped by hand. `fact` is its `lost` fact. */
export interface ManualDrop {
  fact: FactNo
  atMs: SimMs
  message: FactOf<'sent'>
}

/** The instructor's view of one cluster, computed incrementally from its facts. */
export interface ObservedCluster {
  readonly cluster: number
  readonly name: string
  readonly nodes: readonly NodeId[]
  readonly clockOffsetsMs: readonly number[]
  /** Increments at once after each message about the cluster, and after a change of speed or of `shownIncident`. */
  readonly revision: ReadonlySignal<number>
  readonly observer: ClusterObserver
  /** Indexed by seat. They show the subject of `shownIncident`. The array is replaced whenever a badge changes. */
  readonly badges: readonly NodeBadge[]
  readonly clock: ClusterClock
  readonly ended: boolean
  readonly hasLeaderRole: boolean
  /** Returns the current leaders. The fault target `leader` resolves to the first. */
  leaders(): readonly NodeId[]
  /** Returns what the fault targets such as `bank` and `holder` resolve to. */
  specialNodes(): SpecialNodes
  /** When the number of leaders last changed between none, one and several. */
  readonly leadersSinceMs: SimMs
  /** The ids of the faults that started while nobody led. Empty in a mission without leaders. */
  readonly leaderlessFaults: ReadonlySet<string>
  /** Returns when a student last acted at the node, or null if never. */
  lastActionMs(node: NodeId): SimMs | null
  /** The secret roles of the current period. */
  readonly secretRoles: Roles
  /** The fault plans that were started and not cancelled. */
  readonly plans: readonly ActivePlan[]
  /**
   * Returns the milestone that the fault plans are waiting for, or null. A milestone is a cluster state that the start
   * position defines.
   */
  awaitedMilestone(position: StartPosition, nowMs: SimMs): string | null
  /** The result so far. The server computes it, because that needs the state of every node. */
  readonly result: RoundResult
  /** As in `ClusterIncidents`. */
  readonly incidents: readonly Highlight[]
  readonly exposed: ExposedCounts
  /** The incident that the instructor is reading. A notable one stays until they choose another. */
  readonly shownIncident: Highlight | null
  readonly faultEffects: FaultEffects
  /** The messages that were dropped by hand, the oldest first. */
  readonly drops: readonly ManualDrop[]
  /** The time of the first violation of safety, if any. */
  readonly firstUnsafeMs: SimMs | null
  /** Returns the 99th percentile of the served requests' latency, or null if none was served. */
  p99Ms(): SimMs | null
  invariantStatuses(nowMs: SimMs): InvariantStatusView[]
  missionMetrics(nowMs: SimMs): MetricReading[]
  /** Returns latency, errors, queue lengths and similar over the last few minutes. */
  metrics(): LoadTimeSeries
  /** Returns a recent fact by number, or null if it is no longer retained. */
  fact(n: number): Fact | null
  readonly factCount: number
  /** Returns the facts from number `from` on. Of those that are not recent, only faults and their like remain. */
  factsFrom(from: FactNo): Fact[]
}

/**
 * The instructor page's state of a round, built from server messages. The caller passes in the wall-clock time.
 */
export interface InstructorModel {
  /**
   * Increments after a change. Running clusters change all the time, so panels then refresh on a timer, and this
   * increments only for what the instructor may be waiting to see: a fault, a fault plan or a new speed.
   */
  readonly version: ReadonlySignal<number>
  readonly isRunning: boolean
  /** Simulated ms per wall-clock ms; 0 while paused. */
  readonly speed: number
  /** Whether the server has reported that it cannot keep up with the round. */
  readonly isServerOverloaded: boolean
  /** The round's mission. During the debrief, the lobby may already name the next one. */
  readonly mission: Mission
  readonly clusters: readonly ObservedCluster[]
  /** Returns `gap` if facts are missing, in which case the page must request a new snapshot. */
  applyFacts(message: MessagesToClient['facts'], wallMs: number): 'taken' | 'gap'
  plans(message: MessagesToClient['plans']): void
  applyResult(message: MessagesToClient['clusterResult']): void
  applyTimes(message: MessagesToClient['times'], wallMs: number): void
  setSpeed(speed: number, wallMs: number): void
  /** Returns the cluster with the best incident of the class, if any has one. */
  bestCluster(): number | undefined
  /** Makes one of a cluster's incidents its `shownIncident`. */
  showIncident(cluster: number, incident: Highlight): void
  /** Returns the number of violations of safety, in all clusters. */
  violationCount(): number
  /** Cancels the pending refresh. */
  close(): void
}

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] }

interface MutableCluster extends Mutable<ObservedCluster> {
  revision: Signal<number>
  /** Updates `shownIncident`, or sets it to the one that the instructor has chosen. */
  updateShownIncident(chosen?: Highlight): void
  applyBadges(changed: MessagesToClient['facts']['badges']): void
  applyFacts(facts: readonly PackedFact[]): boolean
}

const revise = ({ revision }: MutableCluster): void => void (revision.value = revision.peek() + 1)

/** Creates the model of a snapshot's clusters, with their clocks stopped. Another snapshot needs a new model. */
export function createInstructorModel(
  mission: Mission,
  level: Level,
  snapshot: Pick<MessagesToClient['instructorView'], 'clusters'>,
  receivedAtMs: number,
): InstructorModel {
  const version = signal(0)
  let speed = 0
  let isServerOverloaded = false
  const clusters = snapshot.clusters.map(cluster => observeCluster(cluster, mission, level, receivedAtMs))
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
    get isRunning() {
      return speed > 0
    },
    get speed() {
      return speed
    },
    get isServerOverloaded() {
      return isServerOverloaded
    },
    clusters,
    applyFacts(message, wallMs) {
      const cluster = clusters.find(item => item.cluster === message.cluster)
      if (cluster === undefined || !cluster.applyFacts(message.facts)) return 'gap'
      if (Object.keys(message.badges).length > 0) cluster.applyBadges(message.badges)
      cluster.clock.sync(message.nowMs, wallMs)
      revise(cluster)
      if (speed === 0 || message.facts.some(({ kind }) => kind.startsWith('fault-'))) scheduleRefresh()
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
      cluster.incidents = message.incidents ?? cluster.incidents
      cluster.exposed = message.exposed ?? cluster.exposed
      cluster.updateShownIncident()
      revise(cluster)
      if (speed === 0) scheduleRefresh()
    },
    applyTimes(message, wallMs) {
      isServerOverloaded = message.isOverloaded === true
      if (speed === 0) scheduleRefresh()
      for (const [index, nowMs] of message.nowMs.entries()) clusters[index]?.clock.sync(nowMs, wallMs)
      clusters.forEach(revise)
    },
    setSpeed(next, wallMs) {
      speed = next
      for (const item of clusters) item.clock.setSpeed(next, wallMs)
      clusters.forEach(revise)
      scheduleRefresh()
    },
    bestCluster() {
      const all = clusters.flatMap(({ cluster, incidents }) => incidents.map(incident => ({ ...incident, cluster })))
      return rankIncidents(mission, all)[0]?.cluster
    },
    showIncident(cluster, incident) {
      clusters[cluster]?.updateShownIncident(incident)
      clusters.forEach(revise)
      version.value++
    },
    violationCount: () => sumBy(clusters, ({ result }) => result.safety.violations),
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
  const lastActionByNode = new Map<NodeId, SimMs>()
  /** Indexed by seat. In a round with a start position, each disk is reported at time 0. */
  const disks: MissionTypes['disk'][] = []
  let previousLeaderCount = 0
  const leaderlessFaults = new Set<string>()
  /** Ring buffer, indexed by fact number. */
  const recentFacts: Fact[] = []
  const lastingFacts: Fact[] = []
  const drops: ManualDrop[] = []
  const packer = new FactPacker()
  let nextFactNo = start.facts[0]?.n ?? 0
  let sentBadges = start.badges
  let wasChosen = false
  const observed: MutableCluster = {
    cluster: start.cluster,
    name: start.name,
    nodes,
    clockOffsetsMs: start.clockOffsetsMs,
    revision: signal(0),
    badges: start.badges,
    plans: start.plans,
    awaitedMilestone: ({ milestones }, nowMs) =>
      awaitedMilestone(observed.plans, nowMs, name => milestones?.[name]?.isReached(disks) ?? true),
    result: start.result,
    incidents: start.incidents,
    exposed: start.exposed,
    shownIncident: null,
    faultEffects: new FaultEffects(mission, nodes, seed),
    drops,
    firstUnsafeMs: null,
    updateShownIncident(chosen) {
      const { incidents, shownIncident: shown } = observed
      const [best = null] = incidents
      // An incident about a slow answer is replaced by a notable one, unless the instructor has chosen it.
      const isOutranked =
        !wasChosen && shown !== null && best !== null && !isNotable(mission, shown) && isNotable(mission, best)
      const next = chosen ?? (isOutranked ? best : (incidents.find(({ id }) => id === shown?.id) ?? shown ?? best))
      wasChosen ||= chosen !== undefined
      observed.shownIncident = next
      if (next?.subject !== shown?.subject) observed.applyBadges({})
    },
    applyBadges(changed) {
      sentBadges = sentBadges.map((badge, seat) => changed[nodes[seat] ?? ''] ?? badge)
      observed.badges = badgesOfSubject(mission, sentBadges, disks, observed.shownIncident?.subject ?? null)
    },
    ended: false,
    secretRoles: {},
    hasLeaderRole: mission.faults.leaderTracker !== undefined,
    leaders: () => leaders.current(),
    specialNodes: () => ({ roles: start.roles, holder: leaders.holder(), botOnlyNodes: mission.setup.botOnlyNodes }),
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
        const leaderCount = Math.min(2, leaders.current().length)
        if (leaderCount !== previousLeaderCount) observed.leadersSinceMs = fact.atMs
        previousLeaderCount = leaderCount
        if (fact.kind === 'acted' && fact.rule === null) lastActionByNode.set(fact.node, fact.atMs)
        if (fact.kind === 'stored') disks[nodes.indexOf(fact.node)] = fact.disk
        if (fact.kind === 'replied' && isServed(mission, fact)) recordDuration(latencies, fact.tookMs)
        coverage.onFact(fact)
        observed.faultEffects.onFact(fact)
        foldMetrics(metrics, fact, mission)
        if (fact.kind === 'lost' && fact.reason === 'caught') {
          const message = observed.fact(fact.before[0] ?? -1)
          if (message?.kind === 'sent') drops.push({ fact: fact.n, atMs: fact.atMs, message })
        }
        recentFacts[fact.n % RECENT_FACTS_MAX] = fact
        if (LASTING_KINDS.has(fact.kind)) lastingFacts.push(fact)
        foldMissionMetrics(missionMetrics, fact)
        if (fact.kind === 'violated' && isUnsafe(fact)) observed.firstUnsafeMs ??= fact.atMs
        if (fact.kind === 'secret-roles') observed.secretRoles = fact.roles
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
    get factCount() {
      return nextFactNo
    },
    factsFrom(from) {
      const recentFrom = Math.max(from, nextFactNo - RECENT_FACTS_MAX)
      const recent = Array.from({ length: nextFactNo - recentFrom }, (_, index) => observed.fact(recentFrom + index))
      return [...lastingFacts.filter(({ n }) => n >= from && n < recentFrom), ...recent.filter(fact => fact !== null)]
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
  observed.updateShownIncident()
  return observed
}
