import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { visibleTo } from '#shared/seat/visibility.ts'
import type { InstructorCluster, ActivePlan, MessagesToClient } from '#shared/wire/messages.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { Page } from './page.ts'

/**
 * Maximum number of facts per message. An instructor view that opens mid-round receives the history in batches, so that
 * it does not delay deliveries to students.
 */
const FACTS_PER_MESSAGE = 400
/**
 * Minimum interval between two full snapshots to the same page. A page requests one when it has missed an update, and
 * snapshots are expensive in a large class.
 */
const SNAPSHOT_INTERVAL_MS = 5_000

/** The round's number, mission and help level. */
type RoundInfo = Omit<MessagesToClient['instructorView'], 'clusters'>

/** An instructor's page, and what it has been sent so far for each cluster. */
interface Subscription {
  readonly page: Page
  readonly snapshotAtMs: number
  again: NodeJS.Timeout | null
  readonly packers: readonly FactPacker[]
  next: number[]
  plans: (readonly ActivePlan[])[]
  bookmarks: (readonly SimMs[])[]
}
const packFacts = (facts: readonly Fact[], packer: FactPacker): PackedFact[] =>
  facts.map(fact => packer.pack(visibleTo(fact, { kind: 'all' })))

/**
 * Streams a round to the instructor views: every fact of every cluster in order, the running fault plans, and the
 * bookmarks. Each page has its own position in the stream.
 */
export class InstructorFeed {
  readonly #clusters: readonly Cluster[]
  readonly #round: RoundInfo
  readonly #subscriptions = new Map<Page, Subscription>()
  readonly #due = new Set<Cluster>()

  constructor(clusters: readonly Cluster[], round: RoundInfo) {
    this.#clusters = clusters
    this.#round = round
  }

  /** Sends a full snapshot to a page that has connected or requested one. A repeat that comes too soon is deferred. */
  sendSnapshot(page: Page, wallMs: number): void {
    const before = this.#subscriptions.get(page)
    const remainingMs = before === undefined ? 0 : before.snapshotAtMs + SNAPSHOT_INTERVAL_MS - wallMs
    if (before !== undefined && remainingMs > 0) {
      before.again ??= setTimeout(() => {
        if (this.#subscriptions.get(page) === before) this.sendSnapshot(page, wallMs + remainingMs)
      }, remainingMs).unref()
      return
    }
    const packers = this.#clusters.map(() => new FactPacker())
    const subscription: Subscription = {
      page,
      snapshotAtMs: wallMs,
      again: null,
      packers,
      next: this.#clusters.map(cluster => Math.min(cluster.facts.length, FACTS_PER_MESSAGE)),
      plans: this.#clusters.map(({ plans }) => plans),
      bookmarks: this.#clusters.map(({ bookmarks }) => bookmarks),
    }
    this.#subscriptions.set(page, subscription)
    page.send('instructorView', {
      ...this.#round,
      clusters: this.#clusters.map((cluster, index) =>
        this.#cluster(
          cluster,
          packFacts(cluster.facts.slice(0, subscription.next[index]), packers[index] as FactPacker),
          wallMs,
        ),
      ),
    })
    for (const cluster of this.#clusters) this.#flush(cluster, subscription)
  }

  /** Stops sending to a page. */
  unsubscribe(page: Page): void {
    this.#subscriptions.delete(page)
  }

  #cluster(cluster: Cluster, facts: PackedFact[], wallMs: number): InstructorCluster {
    return {
      cluster: cluster.index,
      name: cluster.header.cluster,
      nodes: [...cluster.header.nodes],
      seed: cluster.header.seed,
      clockOffsetsMs: [...cluster.header.settings.clockOffsetsMs],
      clusterParams: cluster.header.settings.chosen ?? {},
      nowMs: cluster.displayMs(wallMs),
      facts,
      badges: cluster.header.nodes.map((_, seat) => badgeOf(cluster, seat)),
      plans: cluster.plans,
      bookmarks: cluster.bookmarks,
    }
  }

  /**
   * Schedules sending a cluster's updates. They are deferred so that students, whose clusters may be due at the same
   * instant, are served first.
   */
  flushSoon(cluster: Cluster): void {
    if (this.#subscriptions.size === 0) return
    this.#due.add(cluster)
    if (this.#due.size > 1) return
    setImmediate(() => this.#flushDue())
  }

  #flushDue(): void {
    const due = [...this.#due]
    this.#due.clear()
    for (const cluster of due)
      for (const subscription of this.#subscriptions.values()) this.#flush(cluster, subscription)
  }

  /** Sends a cluster's updates to one page. If they exceed one message, schedules the rest. */
  #flush(cluster: Cluster, subscription: Subscription): void {
    const { page, next, plans, bookmarks } = subscription
    if (plans[cluster.index] !== cluster.plans) {
      plans[cluster.index] = cluster.plans
      page.send('plans', { cluster: cluster.index, plans: cluster.plans })
    }
    if (bookmarks[cluster.index] !== cluster.bookmarks) {
      bookmarks[cluster.index] = cluster.bookmarks
      page.send('marks', { cluster: cluster.index, marks: cluster.bookmarks })
    }
    const from = next[cluster.index] ?? 0
    const facts = cluster.facts.slice(from, from + FACTS_PER_MESSAGE)
    const last = facts.at(-1)
    if (last === undefined) return
    next[cluster.index] = from + facts.length
    const isLast = from + facts.length === cluster.facts.length
    const stepped = new Set(facts.map(fact => fact.node))
    const badges = cluster.header.nodes.flatMap((node, seat) =>
      isLast && stepped.has(node) ? [[node, badgeOf(cluster, seat)] as const] : [],
    )
    page.send('facts', {
      cluster: cluster.index,
      nowMs: isLast ? cluster.nowMs : last.atMs,
      facts: packFacts(facts, subscription.packers[cluster.index] as FactPacker),
      badges: Object.fromEntries(badges),
    })
    if (!isLast) this.flushSoon(cluster)
  }

  /** Sends the pending updates and the current time of every cluster. */
  tick(wallMs: number): void {
    this.#flushDue()
    const nowMs = this.#clusters.map(cluster => cluster.displayMs(wallMs))
    for (const page of this.#subscriptions.keys()) page.send('times', { nowMs })
  }
}

function badgeOf(cluster: Cluster, seat: number): NodeBadge {
  const node = cluster.sim.world.nodes[seat]
  if (node === undefined) throw new RangeError(`cluster ${cluster.index} has no seat ${seat}`)
  return cluster.mission.view.badge(node.self, node.self)
}
