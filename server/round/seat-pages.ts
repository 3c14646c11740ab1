import { SeatView } from '#shared/seat/seat-view.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Self } from '#shared/sim/model/types.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { Page } from './page.ts'

/** What the students' pages are told of a round: each of them the steps of its own node. */
export class SeatPages {
  /** By cluster and seat. */
  readonly #views: SeatView[][] = []
  readonly #pageAt: (cluster: number, seat: number) => Page | null

  /** `pageAt`: the page of the student who sits there, if it is open. */
  constructor(pageAt: (cluster: number, seat: number) => Page | null) {
    this.#pageAt = pageAt
  }

  /**
   * The views of a cluster. Made with its first fact, and told of each as it happens: clocks may have been bent since.
   */
  open(cluster: Cluster): readonly SeatView[] {
    return (this.#views[cluster.index] ??= cluster.header.nodes.map((_, seat) => new SeatView(cluster, seat)))
  }

  take(fact: Fact, cluster: Cluster): void {
    for (const view of this.open(cluster)) view.take(fact)
  }

  /** Tells the pages of a cluster what is new of their nodes. */
  flush(cluster: number): void {
    for (const [seat, view] of (this.#views[cluster] ?? []).entries())
      if (view.hasNews) view.flush(this.#pageAt(cluster, seat))
  }

  /** Tells the pages of a cluster that time leapt. */
  leapt(cluster: number): void {
    for (const [seat, view] of (this.#views[cluster] ?? []).entries()) view.leapt(this.#pageAt(cluster, seat))
  }

  /** Tells a page everything that its node knows. */
  show(cluster: number, seat: number, page: Page): void {
    this.#views[cluster]?.[seat]?.tellAll(page)
  }

  /** The page that sat there is gone, or has another seat. */
  leave(cluster: number, seat: number): void {
    this.#views[cluster]?.[seat]?.forget()
  }

  /** What a student at this node is told, were one to come now; null where there is no such seat. */
  lookAt(cluster: number, seat: number): SelfSnapshot | null {
    return this.#views[cluster]?.[seat]?.snapshot() ?? null
  }

  /** The node as its student's page knows it; null while there is none. */
  toldAt(cluster: number, seat: number): Self | null {
    return this.#views[cluster]?.[seat]?.told ?? null
  }
}
