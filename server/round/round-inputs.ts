import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { NotStored } from './class-log.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { ClusterPump } from './cluster-pump.ts'
import { ignoreNotStored } from './round-log.ts'
import type { Asked, RoundLog } from './round-log.ts'

/** What the room puts in by itself and the disk refused is tried again after so long, in wall ms. */
const RETRY_WALL_MS = 250

/** Makes the input of one cluster, stamped with the time that it is given. */
export type Make = (atMs: SimMs, cluster: Cluster) => Input

/** Puts inputs into clusters: each takes its place in the order, is written down, and only then acts. */
export class RoundInputs {
  readonly #log: RoundLog
  readonly #pump: ClusterPump

  constructor(log: RoundLog, pump: ClusterPump) {
    this.#log = log
    this.#pump = pump
  }

  /** Puts one input into each of these clusters, all or none. Resolves when it is durable; rejects with `NotStored`. */
  async enter(clusters: readonly Cluster[], make: Make, asked: Asked, wallMs: number): Promise<void> {
    const prepared = clusters
      .filter(cluster => !cluster.ended)
      .map(cluster => {
        const input = make(cluster.stamp(wallMs), cluster)
        return { cluster, input, place: cluster.prepare(input) }
      })
    if (prepared.length === 0) throw new NotStored('The round is over.')
    let durable = false
    try {
      await this.#log.append(
        prepared.map(({ cluster, input }) => ({ cluster: cluster.index, entry: { t: 'input', input } })),
        asked,
      )
      durable = true
    } finally {
      for (const { place } of prepared) place.settle(durable)
      for (const { cluster } of prepared) this.#pump.run(cluster)
    }
  }

  /** Puts in what the room itself has to. What the disk refuses comes again soon, since nobody else asks for it. */
  async enterPlanned(cluster: Cluster, input: Input): Promise<void> {
    const place = cluster.prepare(input)
    try {
      await this.#log.append([{ cluster: cluster.index, entry: { t: 'input', input } }])
    } catch (error) {
      place.settle(false)
      cluster.replan(input)
      ignoreNotStored(error)
      // Not at once: a log that has no room says so at once, and nothing else would ever get its turn, not even the
      // disk.
      this.#pump.runIn(cluster, RETRY_WALL_MS)
      return
    }
    place.settle(true)
    this.#pump.run(cluster)
  }
}
