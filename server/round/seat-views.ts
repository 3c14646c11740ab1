import { SeatView } from '#shared/seat/seat-view.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { Connection } from './connection.ts'

/** Holds the `SeatView` of every seat in a round, and sends each student the updates of their own node. */
export class SeatViews {
  /** Indexed by cluster, then by seat. */
  readonly #views: SeatView[][] = []
  readonly #connectionAt: (cluster: number, seat: number) => Connection | null

  /** `connectionAt` returns the connection of the student in a seat, or null if none is connected. */
  constructor(connectionAt: (cluster: number, seat: number) => Connection | null) {
    this.#connectionAt = connectionAt
  }

  /**
   * Returns the views of a cluster, creating them on first use. A view must exist from the first fact and receive each
   * fact as it occurs, because a node's clock may be skewed later.
   */
  open(cluster: Cluster): readonly SeatView[] {
    return (this.#views[cluster.index] ??= cluster.header.nodes.map((_, seat) => new SeatView(cluster, seat)))
  }

  take(fact: Fact, cluster: Cluster): void {
    for (const view of this.open(cluster)) view.observe(fact)
  }

  /** Sends the pending updates of a cluster's nodes to their students. */
  flush(cluster: number): void {
    for (const [seat, view] of (this.#views[cluster] ?? []).entries())
      if (view.hasUpdates) view.flush(this.#connectionAt(cluster, seat))
  }

  /** Notifies the students of a cluster that time has jumped. */
  notifyTimeJump(cluster: number): void {
    for (const [seat, view] of (this.#views[cluster] ?? []).entries())
      view.resyncClock(this.#connectionAt(cluster, seat))
  }

  /** Sends a connection the full state of its node. */
  sendSnapshot(cluster: number, seat: number, connection: Connection): void {
    this.#views[cluster]?.[seat]?.sendSnapshot(connection)
  }

  /** Resets a seat's view after its student has disconnected or moved to another seat. */
  leave(cluster: number, seat: number): void {
    this.#views[cluster]?.[seat]?.disconnect()
  }

  /** Returns the snapshot that a student who took this seat now would receive, or null if there is no such seat. */
  snapshotOf(cluster: number, seat: number): SelfSnapshot | null {
    return this.#views[cluster]?.[seat]?.snapshot() ?? null
  }
}
