import type { PlayedBy, SeatReason, SimMs } from '#shared/sim/model/types.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { actionOf } from '#shared/seat/action.ts'
import type { SentAction } from '#shared/seat/action.ts'
import { NotStored } from './class-log.ts'
import type { ClassLog } from './class-log.ts'
import { Cluster } from './cluster/cluster.ts'
import type { Replayer } from './cluster/cluster.ts'
import type { OwnPlan } from './cluster/cluster-plans.ts'
import { ClusterPump } from './cluster-pump.ts'
import { CockpitView } from './cockpit-view.ts'
import type { Page } from './page.ts'
import { RoundInputs } from './round-inputs.ts'
import type { Make } from './round-inputs.ts'
import { ignoreNotStored, RoundLog } from './round-log.ts'
import type { Asked, Logged } from './round-log.ts'
import * as state from './round-state.ts'
import type { RoundState } from './round-state.ts'
import { SeatPages } from './seat-pages.ts'
import { onTick } from './shared-tick.ts'
import { Watermarks } from './watermarks.ts'
import type { Refused } from '#shared/wire/refused.ts'

/** The instructor's page is told the time this often, in wall ms. */
const TIMES_WALL_MS = 500
/** The lobby is looked through this often for no other reason than that time passes, in wall ms. */
const LOBBY_WALL_MS = 5_000
export interface RoundPorts {
  log: ClassLog
  /** Wall time in ms, never going back. */
  now(): number
  /** The page of the student who sits there, if it is open. */
  pageAt(cluster: number, seat: number): Page | null
  /** Something that the lobby shows has changed. */
  changed(): void
  /** Time has passed, and that is all. */
  passed(): void
  /** A seat has changed hands. */
  handed(cluster: number, seat: number, to: PlayedBy): void
  /** Every cluster has ended, and the log says so. */
  over(): void
  /** Our own mistake inside a cluster: the round stands still. */
  broke(cluster: string, error: unknown): void
}

/** A round being played: its clusters, what is put into them, and when their world runs. */
export class Round {
  readonly clusters: readonly Cluster[]
  readonly number: number
  /** What its students' pages are told. */
  readonly seatPages: SeatPages
  readonly #ports: RoundPorts
  readonly #log: RoundLog
  readonly #cockpit: CockpitView
  readonly #pump: ClusterPump
  readonly #inputs: RoundInputs
  readonly #watermarks: Watermarks
  #state: RoundState = state.paused()
  /** Clusters whose end is in the log, or on its way there. */
  readonly #closing = new Set<Cluster>()
  #closed = 0
  /** Ends the ticks at which a running round looks whether watermarks are due. */
  #endTicks: (() => void) | null = null
  #lastTimesMs = 0
  #lastLobbyMs = 0
  /** Somebody else plays a seat, and the lobby does not show it yet. */
  #reseated = false
  #speed: number

  /** Takes up what is logged, paused. A new round has no entries yet. */
  constructor(logged: readonly Logged[], speed: number, plan: OwnPlan, ports: RoundPorts, replayer?: Replayer) {
    this.#ports = ports
    assert(logged[0] !== undefined, 'a round has a cluster')
    const { round, scenario, settings } = logged[0].header
    this.number = round
    this.#log = new RoundLog(ports.log, this.number)
    this.seatPages = new SeatPages((cluster, seat) => ports.pageAt(cluster, seat))
    this.clusters = logged.map(({ header, entries }, index) => {
      const made: Cluster = new Cluster(
        index,
        header,
        entries,
        speed,
        plan,
        {
          fact: (fact, cluster) => {
            if (fact.kind === 'seat-changed') this.#reseated = true
            this.seatPages.take(fact, cluster)
          },
          entry: entry => this.#log.jot(index, entry),
          due: input => {
            this.#inputs.enterPlanned(made, input).catch((error: unknown) => this.#break(made, error))
          },
        },
        replayer,
      )
      this.seatPages.open(made)
      return made
    })
    this.#speed = this.clusters[0]?.pace.speed ?? speed
    this.#cockpit = new CockpitView(this.clusters, { round, scenario, level: settings.level })
    this.#pump = new ClusterPump(this.seatPages, {
      now: () => ports.now(),
      mayMove: () => this.#state.is === 'running' || this.#state.is === 'still',
      ran: cluster => {
        this.#tellReseated()
        this.#cockpit.flushSoon(cluster)
      },
      ended: cluster => this.#close(cluster),
      broke: (cluster, error) => this.#break(cluster, error),
    })
    this.#inputs = new RoundInputs(this.#log, this.#pump)
    this.#watermarks = new Watermarks(
      this.clusters,
      watermarks =>
        this.#log.append(watermarks.map(({ cluster, toMs }) => ({ cluster, entry: { t: 'watermark', toMs } }))),
      cluster => this.#pump.run(cluster),
    )
    for (const [index, { entries }] of logged.entries()) {
      if (!entries.some(entry => entry.t === 'closed')) continue
      this.#closing.add(this.clusters[index] as Cluster)
      this.#closed++
    }
  }

  get running(): boolean {
    return this.#state.is === 'running' && !this.over
  }
  /** Why it stands still though nobody paused it, in words for people; '' when somebody did. */
  get why(): string {
    return 'why' in this.#state ? this.#state.why : ''
  }
  get speed(): number {
    return this.#speed
  }
  get durationMs(): SimMs {
    return this.clusters[0]?.durationMs ?? 0
  }
  /** The round's timer: that of the cluster which is furthest. */
  get elapsedMs(): SimMs {
    return Math.max(0, ...this.clusters.map(cluster => cluster.shownMs(this.#ports.now())))
  }
  /** About how much memory it takes. */
  get heapBytes(): number {
    return this.clusters.reduce((sum, { footprint }) => sum + footprint.bytes, 0)
  }
  get over(): boolean {
    return this.clusters.every(cluster => cluster.ended)
  }

  playedBy(cluster: number, seat: number): PlayedBy {
    return this.clusters[cluster]?.sim.world.nodes[seat]?.playedBy ?? 'bot'
  }

  // Who is told what.

  showCockpit(page: Page): void {
    this.#cockpit.show(page, this.#ports.now())
  }

  leaveCockpit(page: Page): void {
    this.#cockpit.forget(page)
  }

  // What goes in.

  /** Puts one input into each of these clusters, all or none. Resolves when it is durable; rejects with `NotStored`. */
  async enter(clusters: readonly Cluster[], make: Make, asked: Asked): Promise<void> {
    await this.#inputs.enter(clusters, make, asked, this.#ports.now())
  }

  /**
   * A student's action on their node. Tells why when it cannot even be tried; whether physics allows it the node finds
   * out.
   */
  async act(cluster: number, seat: number, action: SentAction, asked: Asked): Promise<string | Refused | null> {
    const one = this.clusters[cluster]
    if (one === undefined || one.ended) return 'The round is over.'
    if (one.isFullFor(seat))
      return 'The replay is nearly full, and you have made very many moves. Wait a while: the round goes on.'
    const read = actionOf(one, seat, action)
    if (!read.ok) return read.refusal
    await this.enter([one], atMs => ({ kind: 'act', atMs, seat, action: read.action }), asked)
    return null
  }

  /** A seat changes hands. Nothing happens if it is in those hands. */
  async hand(cluster: number, seat: number, playedBy: PlayedBy, reason?: SeatReason): Promise<void> {
    const one = this.clusters[cluster]
    if (one !== undefined && !one.ended) {
      await this.enter(
        [one],
        atMs => ({ kind: 'seat', atMs, seat, playedBy, ...(reason === undefined ? {} : { reason }) }),
        null,
      )
      this.#ports.handed(cluster, seat, playedBy)
    }
  }

  async halt(clusters: readonly Cluster[], asked: Asked): Promise<void> {
    await this.enter(clusters, atMs => ({ kind: 'halt', atMs }), asked)
  }

  /** Ends the round now; `over` follows. */
  async end(asked: Asked): Promise<void> {
    await this.enter(this.clusters, atMs => ({ kind: 'end', atMs }), asked)
    if (this.#state.is === 'broken') this.#ports.over()
  }

  // Time.

  async run(asked: Asked): Promise<void> {
    const standstill = this.#state
    if (standstill.is === 'broken')
      throw new NotStored('A cluster of this round has failed. End the round and start another one.')
    await this.enter(this.clusters, atMs => ({ kind: 'phase', atMs, phase: 'running' }), asked)
    // Whoever asked for a pause while this was written down asked later.
    if (standstill !== this.#state || standstill.is !== 'still') return
    this.#state = state.running(standstill)
    for (const cluster of this.clusters) cluster.pace.run(this.#ports.now())
    this.#watch()
  }

  /** Stands still at once, whether or not the disk can note it. */
  async pause(asked: Asked): Promise<void> {
    this.freeze('')
    await this.enter(this.clusters, atMs => ({ kind: 'phase', atMs, phase: 'paused' }), asked)
  }

  /**
   * Stands still at once, without a word in the log: for when the log is what fails. `why`: in words for people; ''
   * when somebody paused it.
   */
  freeze(why: string): void {
    this.#state = state.still(this.#state, why)
    for (const cluster of this.clusters) cluster.standStill(this.#ports.now())
    this.#watch()
  }

  /** Says anew why it stands still. */
  explain(why: string): void {
    state.explain(this.#state, why)
  }

  async changeSpeed(speed: number, asked: Asked): Promise<void> {
    await this.enter(this.clusters, atMs => ({ kind: 'speed', atMs, speed }), asked)
    this.#speed = speed
    for (const cluster of this.clusters) cluster.pace.change(speed, this.#ports.now())
    this.#watch()
  }

  /**
   * Runs the world to the first event in one of these clusters, while it stands still. All clusters go there: one timer
   * holds for the class.
   */
  async step(clusters: readonly Cluster[], asked: Asked): Promise<void> {
    const nextMs = clusters.flatMap(cluster => cluster.stepMs() ?? [])
    if (nextMs.length === 0) throw new NotStored('The round is over.')
    const firstMs = Math.min(...nextMs)
    const wallMs = this.#ports.now()
    const steps = this.clusters
      .filter(({ ended }) => !ended)
      .map(cluster => ({ cluster, toMs: Math.max(firstMs, cluster.shownMs(wallMs)) }))
    await this.#log.append(
      steps.map(({ cluster, toMs }) => ({ cluster: cluster.index, entry: { t: 'watermark', toMs } })),
      asked,
    )
    for (const { cluster, toMs } of steps) {
      cluster.durableMs = Math.max(cluster.durableMs, toMs)
      cluster.pace.set(Math.max(toMs, cluster.nowMs), this.#ports.now())
      this.#pump.leap(cluster, toMs)
    }
    this.#cockpit.tick(this.#ports.now())
    this.#ports.changed()
  }

  /** Lets go of all timers; whatever the disk says from now on, nothing moves. */
  dispose(): void {
    this.#state = { is: 'disposed' }
    for (const cluster of this.clusters) cluster.standStill(this.#ports.now())
    this.#pump.dispose()
    this.#endTicks?.()
    this.#endTicks = null
  }

  /** After taking up a round: notes the end of clusters that had ended, and says so if the round is over. */
  closeEnded(): void {
    for (const cluster of this.clusters) if (cluster.ended) this.#close(cluster)
    if (this.#closed === this.clusters.length) this.#ports.over()
  }

  // The machinery.

  /** While the world runs: asks for watermarks, and tells the time. */
  #watch(): void {
    for (const cluster of this.clusters) this.#pump.run(cluster)
    this.#ports.changed()
    if (!this.running) {
      this.#endTicks?.()
      this.#endTicks = null
      this.#cockpit.tick(this.#ports.now())
      return
    }
    this.#watermarks.writeAhead(this.#ports.now())
    this.#endTicks ??= onTick(() => this.#tick())
  }

  #tick(): void {
    if (!this.running) return this.#watch()
    const wall = this.#ports.now()
    this.#watermarks.writeAhead(wall)
    if (wall - this.#lastTimesMs < TIMES_WALL_MS) return
    this.#lastTimesMs = wall
    this.#cockpit.tick(wall)
    if (wall - this.#lastLobbyMs < LOBBY_WALL_MS) return this.#ports.passed()
    this.#lastLobbyMs = wall
    this.#ports.changed()
  }

  /** Tells the lobby who plays now: an input that is written down is done a moment later, while the world runs. */
  #tellReseated(): void {
    if (!this.#reseated) return
    this.#reseated = false
    this.#ports.changed()
  }

  /** Notes the end of a cluster, once; when all are noted the round is over. */
  #close(cluster: Cluster): void {
    if (this.#closing.has(cluster)) return
    this.#closing.add(cluster)
    const { index, nowMs, facts, sim } = cluster
    this.#log
      .append([{ cluster: index, entry: { t: 'closed', atMs: nowMs, facts: facts.length, digest: sim.digest() } }])
      .catch(ignoreNotStored)
      .finally(() => {
        if (++this.#closed === this.clusters.length) this.#ports.over()
      })
      .catch((error: unknown) => this.#break(cluster, error))
  }

  #break(cluster: Cluster, error: unknown): void {
    if (this.#state.is === 'broken') return
    this.#state = state.broken(this.#state)
    this.freeze('')
    this.#ports.broke(cluster.header.cluster, error)
  }
}
