import { KeyedQueues, ParallelQueues } from '../infra/keyed-queues.ts'
import { StoreError } from '../store/types.ts'

/** Number of lookups that the store runs at once, each for another network. */
const CONCURRENT_NETWORKS = 8
/** Maximum number of queued lookups of one network. A queue this long consists mostly of guesses. */
const NETWORK_PENDING_MAX = 1_000
/** Total number of queued lookups beyond which each network may queue only one. */
const PENDING_MAX = 10_000

/**
 * Looks up a code or id that came with a request and may be a guess. Each network has one lookup in the store at a
 * time, and its concurrent lookups of the same id are merged. A flood of guesses therefore delays its own network, and
 * starves neither other networks nor running classes of store access.
 */
export class FairLookups<T> {
  readonly #lookUp: (id: string) => Promise<T>
  readonly #pending = new Map<string, Promise<T>>()
  readonly #networkQueues = new KeyedQueues()
  readonly #lanes = new ParallelQueues(CONCURRENT_NETWORKS)

  constructor(lookUp: (id: string) => Promise<T>) {
    this.#lookUp = lookUp
  }

  /**
   * Looks up `id` for a request from `network`. With `isKnown`, the id is no guess and skips the network's queue.
   * Rejects with `StoreError` 'overloaded' if that queue is full.
   */
  read(network: string, id: string, isKnown = false): Promise<T> {
    const key = isKnown ? ` ${id}` : `${network} ${id}`
    const existing = this.#pending.get(key)
    if (existing !== undefined) return existing
    const queuedMax = this.#pending.size < PENDING_MAX ? NETWORK_PENDING_MAX : 1
    if (!isKnown && this.#networkQueues.sizeOf(network) >= queuedMax)
      return Promise.reject(new StoreError('overloaded', 'Too many lookups are pending.'))
    const lookUp = (): Promise<T> => this.#lookUp(id).finally(() => this.#pending.delete(key))
    const read = isKnown ? lookUp() : this.#networkQueues.run(network, () => this.#lanes.run(lookUp))
    this.#pending.set(key, read)
    return read
  }
}
