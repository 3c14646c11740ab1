import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { InstructorCluster, ActivePlan, ClusterSummary, MessagesToClient } from '#shared/wire/messages.ts'
import type { LoopShare } from '../infra/loop-share.ts'
import type { Cluster } from './cluster/cluster.ts'
import { LiveIncidents } from './live-incidents.ts'
import type { Connection } from './connection.ts'
import type { CancelTimer, Clock } from '../infra/clock.ts'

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

/** Interval at which `tick` is called while the round runs. */
export const TICK_INTERVAL_MS = 500
/**
 * In a round with more clusters than this, only those on an instructor's stage are streamed as their facts occur. The
 * others are in the background: each is sent at most once per tick, at its own moment, and only as fast as the page
 * reads.
 */
const STREAMED_CLUSTERS_MAX = 12
/**
 * A background cluster collects its facts for this long, in simulated ms, unless one of them is urgent. A few large
 * updates take less CPU time than many small ones, on the server and in the page.
 */
export const BACKGROUND_BATCH_MS = 2_000
const URGENT_KINDS: ReadonlySet<Fact['kind']> = new Set(['violated', 'fault-started', 'fault-extended', 'fault-ended'])
/** A page counts a fault's requests from these facts, so the total beside them must not wait for the next tick. */
const REQUEST_END_KINDS: ReadonlySet<Fact['kind']> = new Set(['replied', 'expired', 'unreachable', 'complained'])
/** The send buffer above which background clusters wait. The history of a large round would overflow it. */
const BACKGROUND_UNREAD_BYTES_MAX = 512 * 1024
const UNREAD_RETRY_MS = 50

/** The round's number, mission and help level. */
type RoundInfo = Omit<MessagesToClient['instructorView'], 'clusters'>

interface Subscription {
  readonly snapshotAtMs: number
  again: CancelTimer | null
  /** The index of the cluster on the page's stage. */
  watched: number
}

/**
 * The pages that have been sent the same part of a cluster's stream. They are sent the same message objects, so each
 * message is computed and encoded once.
 */
interface Cursor {
  readonly connections: Set<Connection>
  readonly packer: FactPacker
  next: number
  plans: readonly ActivePlan[]
  summary: ClusterSummary
  /** The task that sends the next update. */
  readonly flush: () => void
}

const packFacts = (facts: readonly Fact[], packer: FactPacker): PackedFact[] => facts.map(fact => packer.pack(fact))

/**
 * Streams a round to the instructor views: every fact of every cluster in order, the running fault plans and
 * the results. A page that opens late has its own position in the stream until it has caught up.
 */
export class InstructorFeed {
  readonly #clusters: Cluster[] = []
  readonly #round: RoundInfo
  readonly #subscriptions = new Map<Connection, Subscription>()
  /** By cluster index. */
  readonly #cursors: Set<Cursor>[] = []
  readonly #clock: Clock
  readonly #share: LoopShare
  readonly #due = new Set<Cluster>()
  /** The timer for the next update of each background cluster that has one. */
  readonly #timers = new Map<Cluster, CancelTimer>()
  /** The result of each running cluster, which is reused until a tick or the end of a request, to bound its cost. */
  readonly #results = new Map<Cluster, { result: RoundResult; factCount: number }>()
  /** By cluster index. */
  readonly #incidents: LiveIncidents[] = []

  constructor(share: LoopShare, clock: Clock, round: RoundInfo) {
    this.#clock = clock
    this.#share = share
    this.#round = round
  }

  /** Adds the round's next cluster. All must have been added before the first snapshot. */
  add(cluster: Cluster): void {
    this.#clusters.push(cluster)
    this.#cursors.push(new Set())
    this.#incidents.push(
      new LiveIncidents(cluster, this.#share, () => {
        // An incident must not appear beside an older result that says "safe".
        this.#results.delete(cluster)
        this.scheduleUpdate(cluster)
      }),
    )
  }

  /** Whether a page has yet to be sent some facts, or their incidents. */
  get hasUnsentFacts(): boolean {
    if (this.#incidents.some(({ isSearching }) => isSearching)) return true
    return this.#clusters.some(({ index, facts }) =>
      [...(this.#cursors[index] ?? [])].some(({ next }) => next < facts.length),
    )
  }

  /** Sends a full snapshot to a page that has connected or requested one. A repeat that comes too soon is deferred. */
  sendSnapshot(connection: Connection, wallMs: number): void {
    const before = this.#subscriptions.get(connection)
    const remainingMs = before === undefined ? 0 : before.snapshotAtMs + SNAPSHOT_INTERVAL_MS - wallMs
    if (before !== undefined && remainingMs > 0) {
      before.again ??= this.#clock.after(remainingMs, () => {
        if (this.#subscriptions.get(connection) === before) this.sendSnapshot(connection, wallMs + remainingMs)
      })
      return
    }
    this.unsubscribe(connection)
    this.#subscriptions.set(connection, { snapshotAtMs: wallMs, again: null, watched: 0 })
    const clusters = this.#clusters.map((cluster): InstructorCluster => {
      const facts = cluster.facts.slice(0, Math.floor(FACTS_PER_MESSAGE / this.#clusters.length))
      const cursor: Cursor = {
        connections: new Set([connection]),
        packer: new FactPacker(),
        next: facts.length,
        // A fault plan can take 30 kB, so those of background clusters follow with their first update.
        plans: this.#isInBackground(cluster) ? [] : cluster.plans,
        summary: this.#summaryOf(cluster),
        flush: () => this.#flush(cluster, cursor),
      }
      this.#cursors[cluster.index]?.add(cursor)
      return {
        cluster: cluster.index,
        name: cluster.header.cluster,
        nodes: [...cluster.header.nodes],
        seed: cluster.header.seed,
        roles: cluster.situation.roles,
        clockOffsetsMs: [...cluster.header.settings.clockOffsetsMs],
        clusterParams: cluster.header.settings.chosen ?? {},
        nowMs: cluster.displayMs(wallMs),
        facts: packFacts(facts, cursor.packer),
        badges: cluster.header.nodes.map((_, seat) => badgeOf(cluster, seat)),
        plans: cursor.plans,
        ...cursor.summary,
      }
    })
    connection.send('instructorView', { ...this.#round, clusters })
    for (const cluster of this.#clusters) this.scheduleUpdate(cluster)
  }

  /** Notes which cluster a page shows on its stage. A snapshot resets that to the first. */
  watch(connection: Connection, cluster: number): void {
    const subscription = this.#subscriptions.get(connection)
    if (subscription !== undefined) subscription.watched = cluster
    const watched = this.#clusters[cluster]
    if (watched !== undefined) this.scheduleUpdate(watched)
  }

  /** Stops sending to all pages. */
  dispose(): void {
    for (const connection of this.#subscriptions.keys()) this.unsubscribe(connection)
  }

  /** Stops sending to a page. */
  unsubscribe(connection: Connection): void {
    this.#subscriptions.delete(connection)
    for (const cursors of this.#cursors)
      for (const cursor of cursors)
        if (cursor.connections.delete(connection) && cursor.connections.size === 0) cursors.delete(cursor)
  }

  #summaryOf(cluster: Cluster): ClusterSummary {
    const { facts, pace, ended } = cluster
    // No tick follows while the cluster is paused or after it has ended.
    const cached = pace.running && !ended ? this.#results.get(cluster) : undefined
    const isCurrent = cached && !facts.slice(cached.factCount).some(({ kind }) => REQUEST_END_KINDS.has(kind))
    const result = isCurrent ? cached.result : cluster.result()
    this.#results.set(cluster, { result, factCount: facts.length })
    return { result, incidents: [], exposed: {}, ...this.#incidents[cluster.index]?.current }
  }

  #isInBackground({ index }: Cluster): boolean {
    if (this.#clusters.length <= STREAMED_CLUSTERS_MAX) return false
    return [...this.#subscriptions.values()].every(({ watched }) => watched !== index)
  }

  #waitsForTick(cluster: Cluster): boolean {
    return cluster.pace.running && !cluster.ended && this.#isInBackground(cluster)
  }

  /** Call when a cluster has unsent facts. In the background even its history takes one message per tick. */
  scheduleUpdate(cluster: Cluster): void {
    if (!this.#waitsForTick(cluster)) this.#flushSoon(cluster)
  }

  #flushAfter(cluster: Cluster, delayMs: number): void {
    if (this.#timers.has(cluster)) return
    const flush = (): void => {
      this.#timers.delete(cluster)
      this.#flushSoon(cluster)
    }
    this.#timers.set(cluster, this.#clock.after(delayMs, flush))
  }

  /**
   * Schedules sending a cluster's updates. They are deferred so that students, whose clusters may be due at the same
   * instant, are served first.
   */
  #flushSoon(cluster: Cluster): void {
    if (this.#subscriptions.size === 0) return
    this.#due.add(cluster)
    if (this.#due.size > 1) return
    setImmediate(() => this.#flushDue())
  }

  #flushDue(): void {
    const due = [...this.#due]
    this.#due.clear()
    for (const { index } of due) for (const { flush } of this.#cursors[index] ?? []) this.#share.run(flush)
  }

  #isBatchDue({ index, facts, plans, nowMs }: Cluster, cursor: Cursor): boolean {
    if (cursor.plans !== plans || cursor.summary.incidents !== this.#incidents[index]?.current.incidents) return true
    return facts
      .slice(cursor.next, cursor.next + FACTS_PER_MESSAGE)
      .some(({ kind, atMs }) => nowMs - atMs >= BACKGROUND_BATCH_MS || URGENT_KINDS.has(kind))
  }

  /** Sends a cursor's next update, and merges the cursor with any other that is then at the same position. */
  #flush(cluster: Cluster, cursor: Cursor): void {
    const cursors = this.#cursors[cluster.index]
    if (cursors?.has(cursor) !== true) return
    if (this.#waitsForTick(cluster) && !this.#isBatchDue(cluster, cursor)) return
    const isBehind = (connection: Connection): boolean =>
      (connection.unreadBytes?.() ?? 0) > BACKGROUND_UNREAD_BYTES_MAX
    if (this.#isInBackground(cluster) && [...cursor.connections].every(isBehind))
      return this.#flushAfter(cluster, UNREAD_RETRY_MS)
    this.#sendUpdate(cluster, cursor)
    for (const other of cursors) {
      const isSamePosition =
        other.next === cursor.next &&
        other.plans === cursor.plans &&
        other.summary.result === cursor.summary.result &&
        other.summary.incidents === cursor.summary.incidents
      if (other === cursor || !isSamePosition) continue
      for (const connection of other.connections) cursor.connections.add(connection)
      cursors.delete(other)
    }
  }

  /** Sends a cluster's updates to the pages of a cursor. If they exceed one message, schedules the rest. */
  #sendUpdate(cluster: Cluster, cursor: Cursor): void {
    const send: Connection['send'] = (type, body) => {
      for (const connection of cursor.connections) connection.send(type, body)
    }
    if (cursor.plans !== cluster.plans) {
      cursor.plans = cluster.plans
      send('plans', { cluster: cluster.index, plans: cluster.plans })
    }
    this.#incidents[cluster.index]?.update(this.#isInBackground(cluster))
    const summary = this.#summaryOf(cluster)
    const { result, incidents } = summary
    if (incidents !== cursor.summary.incidents) send('clusterResult', { cluster: cluster.index, ...summary })
    else if (result !== cursor.summary.result) send('clusterResult', { cluster: cluster.index, result })
    cursor.summary = summary
    const facts = cluster.facts.slice(cursor.next, cursor.next + FACTS_PER_MESSAGE)
    const last = facts.at(-1)
    if (last === undefined) return
    cursor.next += facts.length
    const isLast = cursor.next === cluster.facts.length
    const stepped = new Set(facts.map(fact => fact.node))
    const badges = cluster.header.nodes.flatMap((node, seat) =>
      isLast && stepped.has(node) ? [[node, badgeOf(cluster, seat)] as const] : [],
    )
    send('facts', {
      cluster: cluster.index,
      nowMs: isLast ? cluster.nowMs : last.atMs,
      facts: packFacts(facts, cursor.packer),
      badges: Object.fromEntries(badges),
    })
    if (!isLast) this.scheduleUpdate(cluster)
  }

  /** Sends the pending updates, the changed results and the current time of every cluster. */
  tick(wallMs: number, isOverloaded = false): void {
    this.#results.clear()
    for (const cluster of this.#clusters) {
      if (this.#waitsForTick(cluster))
        this.#flushAfter(cluster, (cluster.index / this.#clusters.length) * TICK_INTERVAL_MS)
      else this.#due.add(cluster)
    }
    this.#flushDue()
    const nowMs = this.#clusters.map(cluster => cluster.displayMs(wallMs))
    for (const connection of this.#subscriptions.keys())
      connection.send('times', { nowMs, ...(isOverloaded && { isOverloaded }) })
  }
}

function badgeOf(cluster: Cluster, seat: number): NodeBadge {
  const node = cluster.sim.world.nodes[seat]
  if (node === undefined) throw new RangeError(`cluster ${cluster.index} has no seat ${seat}`)
  return cluster.mission.view.badge(node.self)
}
