import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { NotStoredError, ignoreNotStored } from './class-log.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { ClusterPump } from './cluster-pump.ts'
import type { IdempotencyKey, RoundLog } from './class-log.ts'

/** Delay before retrying a planned input (a fault plan step or the end of the round) that could not be persisted. */
const RETRY_WALL_MS = 250

/** Builds the input for one cluster, with the timestamp `atMs`. */
export type InputFactory = (atMs: SimMs, cluster: Cluster) => Input

/** Submits inputs to clusters. Each input is queued in order, then persisted, and only then applied. */
export class RoundInputs {
  readonly #log: RoundLog
  readonly #pump: ClusterPump

  constructor(log: RoundLog, pump: ClusterPump) {
    this.#log = log
    this.#pump = pump
  }

  /**
   * Atomically submits one input to each of the clusters that has not ended. Resolves once the inputs are durable.
   * Rejects with `NotStoredError`.
   */
  async submit(
    clusters: readonly Cluster[],
    createInput: InputFactory,
    requestId: IdempotencyKey,
    wallMs: number,
  ): Promise<void> {
    const prepared = clusters
      .filter(cluster => !cluster.ended)
      .map(cluster => {
        const input = createInput(cluster.nextTimestamp(wallMs), cluster)
        return { cluster, input, slot: cluster.enqueue(input) }
      })
    if (prepared.length === 0) throw new NotStoredError({ code: 'round-over' })
    let durable = false
    try {
      await this.#log.append(
        prepared.map(({ cluster, input }) => ({ cluster: cluster.index, entry: { t: 'input', input } })),
        requestId,
      )
      durable = true
    } finally {
      for (const { slot } of prepared) slot.settle(durable)
      for (const { cluster } of prepared) this.#pump.runAfterChange(cluster)
    }
  }

  /**
   * Submits an input that the server generated. If the write fails it schedules a retry, since no user will resend it.
   */
  async submitPlanned(cluster: Cluster, input: Input): Promise<void> {
    const slot = cluster.enqueue(input)
    try {
      await this.#log.append([{ cluster: cluster.index, entry: { t: 'input', input } }])
    } catch (error) {
      slot.settle(false)
      cluster.requeuePlanned(input)
      ignoreNotStored(error)
      // Retry after a delay. A full log rejects immediately, so an immediate retry would starve the event loop.
      this.#pump.schedule(cluster, RETRY_WALL_MS)
      return
    }
    slot.settle(true)
    this.#pump.runInTurn(cluster)
  }
}
