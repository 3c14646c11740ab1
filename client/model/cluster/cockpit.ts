import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { awaitedMilestone } from '#shared/chaos/awaited.ts'
import { watchLeaderless } from '#shared/chaos/leaderless.ts'
import type { Leaderless } from '#shared/chaos/leaderless.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { figureFolds, foldFigures } from '#shared/analysis/figures.ts'
import { foldMetrics, metricsOf, newMetrics } from '#shared/analysis/metrics.ts'
import type { Metrics } from '#shared/analysis/metrics.ts'
import { FactPacker } from '#shared/recording/compact-facts.ts'
import type { PackedFact } from '#shared/recording/compact-facts.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import { foldScore, newScore, scoreOf } from '#shared/analysis/score.ts'
import type { Score, ScoreState } from '#shared/analysis/score.ts'
import { worstFirst } from '#shared/analysis/worst-first.ts'
import { watchTrials } from '#shared/analysis/trials.ts'
import type { Standing } from '#shared/analysis/trials.ts'
import type { Position } from '#shared/sim/model/shown/position.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Figure } from '#shared/sim/model/figure.ts'
import type { Level, NodeId, Shape, SimMs } from '#shared/sim/model/types.ts'
import type { CockpitCluster, PlanBegun, ToClient } from '#shared/wire/messages.ts'
import { above } from './observer.ts'
import type { Above, BreachSeen } from './observer.ts'
import { cockpitClock } from './cockpit-clock.ts'
import type { CockpitClock } from './cockpit-clock.ts'
import { isAsked } from './has-clients.ts'
import type { Earned } from '#shared/analysis/earned.ts'

/** Packets older than this are forgotten: the cockpit looks only at now. */
const packetsKeptMs = 60_000
/** Facts of a cluster that are kept for walks through witnesses: a quarter of an hour of a busy one. */
const FACTS_KEPT = 4_096
/**
 * Panels are drawn anew at most this often while facts stream in; far below the second within which a breach must show.
 */
export const PANELS_EVERY_MS = 100

export interface Lamp {
  claim: string
  words: string
  standing: Standing
}
export interface FigureSeen {
  id: string
  title: string
  unit: Figure['unit']
  value: number | null
  objective: Figure['objective']
}
/** A breach with its cluster, for the feed of the whole class. */
export interface FeedItem extends BreachSeen {
  cluster: number
  clusterName: string
  sentence: string
  prevention: string
}

/** One cluster as the instructor sees it: folds over its facts, of which it keeps the last few thousand. */
export interface ClusterSeen {
  readonly cluster: number
  readonly name: string
  readonly nodes: readonly NodeId[]
  readonly clockOffsetsMs: readonly number[]
  readonly above: Above
  /** By seat. A new array whenever one differs. */
  readonly badges: readonly Badge[]
  readonly clock: CockpitClock
  readonly ended: boolean
  /** Whether customers ask it for anything, and whether somebody leads in its mission. */
  readonly asked: boolean
  readonly led: boolean
  /** Who leads now, by what was told of it: the first is the one whom "the leader" means. */
  leaders(): readonly NodeId[]
  /** Its longest time without a leader by a time of the round; null where there was none. */
  leaderless(nowMs: SimMs): Leaderless | null
  /** Since when nobody leads, or one, or several, in simulated ms. */
  readonly leadersSinceMs: SimMs
  /** When a student last did something at a node; null for never. */
  actedMs(node: NodeId): SimMs | null
  /** The plans that nobody called off. */
  readonly plans: readonly PlanBegun[]
  /** The milestone of the round's start position that those plans wait for; null for none. */
  awaited(position: Position, nowMs: SimMs): string | null
  /** The moments that instructors marked. */
  readonly marks: readonly SimMs[]
  score(): Score
  /** What it has earned by a time of the round. */
  earned(nowMs: SimMs): Earned
  lamps(nowMs: SimMs): Lamp[]
  figures(nowMs: SimMs): FigureSeen[]
  /** Latency, errors, queues and the like over the last minutes. */
  metrics(): Metrics
  /** A fact that is not long past, for the walk through a witness; null for one that this page has let go. */
  fact(n: number): Fact | null
}

/**
 * What the instructor's page knows of a round. Messages go in; `version` moves when panels should look again. Nothing
 * here reads a clock by itself.
 */
export interface Cockpit {
  readonly version: ReadonlySignal<number>
  readonly round: number
  readonly clusters: readonly ClusterSeen[]
  /** Everything anew. */
  snapshot(message: Pick<ToClient['cockpit'], 'round' | 'clusters'>, wallMs: number): void
  /** `gap`: facts are missing, and the page must ask for everything again. */
  facts(message: ToClient['facts'], wallMs: number): 'taken' | 'gap'
  plans(message: ToClient['plans']): void
  marks(message: ToClient['marks']): void
  times(message: ToClient['times'], wallMs: number): void
  runs(speed: number, wallMs: number): void
  /** Breaches of all clusters, the worst first: so many at most. */
  feed(most: number): FeedItem[]
  /** Forgets the timer that gathers changes. */
  close(): void
}

interface Folded extends ClusterSeen {
  leadersSinceMs: SimMs
  badges: readonly Badge[]
  ended: boolean
  plans: readonly PlanBegun[]
  marks: readonly SimMs[]
  take(facts: readonly PackedFact[]): boolean
}

export function cockpit(scenario: Scenario, level: Level): Cockpit {
  const version = signal(0)
  let round = 0
  let speed = 0
  let clusters: Folded[] = []
  let timer: ReturnType<typeof setTimeout> | null = null
  const changed = (): void => {
    timer ??= setTimeout(() => {
      timer = null
      version.value++
    }, PANELS_EVERY_MS)
  }
  return {
    version,
    get round() {
      return round
    },
    get clusters() {
      return clusters
    },
    snapshot(message, wallMs) {
      round = message.round
      clusters = message.clusters.map(one => {
        const folded = foldCluster(one, scenario, level, wallMs)
        folded.clock.runs(speed, wallMs)
        return folded
      })
      changed()
    },
    facts(message, wallMs) {
      const seen = clusters.find(one => one.cluster === message.cluster)
      if (seen === undefined || !seen.take(message.facts)) return 'gap'
      if (Object.keys(message.badges).length > 0)
        seen.badges = seen.badges.map((badge, seat) => message.badges[seen.nodes[seat] ?? ''] ?? badge)
      seen.clock.heard(message.nowMs, wallMs)
      changed()
      return 'taken'
    },
    plans(message) {
      const seen = clusters.find(one => one.cluster === message.cluster)
      if (seen !== undefined) seen.plans = message.plans
      changed()
    },
    marks(message) {
      const seen = clusters.find(one => one.cluster === message.cluster)
      if (seen !== undefined) seen.marks = message.marks
      changed()
    },
    times(message, wallMs) {
      message.nowMs.forEach((nowMs, index) => clusters[index]?.clock.heard(nowMs, wallMs))
    },
    runs(next, wallMs) {
      speed = next
      for (const one of clusters) one.clock.runs(next, wallMs)
      changed()
    },
    feed(most) {
      const all = clusters.flatMap(({ cluster, name, above: { breaches } }) =>
        breaches.map(breach => ({ ...breach, cluster, clusterName: name })),
      )
      return worstFirst(all)
        .slice(0, most)
        .map((breach): FeedItem => {
          const claim = scenario.claims[breach.claim]
          return {
            ...breach,
            sentence: claim?.sentence(breach.values) ?? breach.claim,
            prevention: claim?.prevention ?? '',
          }
        })
    },
    close() {
      if (timer !== null) clearTimeout(timer)
    },
  }
}

function foldCluster(start: CockpitCluster, scenario: Scenario, level: Level, wallMs: number): Folded {
  const { nodes, seed, chosen } = start
  const round = { seed, settings: { nodes: nodes.length, level, chosen } }
  const score: ScoreState = newScore(nodes)
  const earned = watchEarned(scenario, round)
  const trials = watchTrials(scenario, round)
  const figures = figureFolds(scenario, round)
  const metrics = newMetrics(nodes)
  const leaders = watchLeaders(scenario)
  const leaderless = watchLeaderless(scenario)
  /** By node, when its student last did something. */
  const acted = new Map<NodeId, SimMs>()
  /** By seat. In a round from a start position each is told at time 0. */
  const disks: Shape['disk'][] = []
  let leading = 0
  /** The last facts, by their number modulo how many are kept. */
  const recent: Fact[] = []
  const packer = new FactPacker()
  let next = start.facts[0]?.n ?? 0
  const folded: Folded = {
    cluster: start.cluster,
    name: start.name,
    nodes,
    clockOffsetsMs: start.clockOffsetsMs,
    badges: start.badges,
    plans: start.plans,
    awaited: ({ milestones }, nowMs) =>
      awaitedMilestone(folded.plans, nowMs, name => milestones?.[name]?.isReached(disks) ?? true),
    marks: start.marks,
    ended: false,
    asked: isAsked(scenario, nodes.length),
    led: scenario.leading !== undefined,
    leaders: () => leaders.now(),
    leaderless: nowMs => leaderless.longest(nowMs),
    leadersSinceMs: 0,
    actedMs: node => acted.get(node) ?? null,
    above: above(nodes, scenario, packetsKeptMs, start.clockOffsetsMs),
    clock: cockpitClock(start.nowMs, wallMs),
    take(facts) {
      // After a gap the room says everything again, so the same facts may come twice.
      const packed = facts.filter(fact => fact.n >= next)
      const first = packed[0]
      if (first === undefined) return true
      if (first.n !== next || packed.some((fact, index) => fact.n !== first.n + index)) return false
      const fresh = packed.map(fact => packer.unpack(fact))
      next += fresh.length
      folded.above.add(fresh)
      for (const fact of fresh) {
        leaders.take(fact)
        leaderless.take(fact)
        const leadNow = Math.min(2, leaders.now().length)
        if (leadNow !== leading) folded.leadersSinceMs = fact.atMs
        leading = leadNow
        if (fact.kind === 'acted' && fact.rule === null) acted.set(fact.node, fact.atMs)
        if (fact.kind === 'stored') disks[nodes.indexOf(fact.node)] = fact.disk
        foldScore(score, fact, scenario)
        earned.take(fact)
        trials.take(fact)
        foldMetrics(metrics, fact, scenario)
        recent[fact.n % FACTS_KEPT] = fact
        foldFigures(figures, fact)
        if (fact.kind === 'ended') folded.ended = true
      }
      return true
    },
    score: () => scoreOf(score, trials.isSafetyTried()),
    earned: nowMs => earned.result(nowMs),
    metrics: () => metricsOf(metrics, scenario),
    fact: n => {
      const found = recent[n % FACTS_KEPT]
      return found?.n === n ? found : null
    },
    lamps: nowMs =>
      Object.entries(scenario.claims).map(([claim, { words }]) => ({
        claim,
        words,
        standing: trials.standing(claim, nowMs),
      })),
    figures: nowMs =>
      figures.map(({ id, figure, state }) => ({
        id,
        title: figure.title,
        unit: figure.unit,
        value: figure.value(state, nowMs),
        objective: figure.objective,
      })),
  }
  folded.take(start.facts)
  return folded
}
