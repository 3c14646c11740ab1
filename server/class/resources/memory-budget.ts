import { heapBytesMax, unref } from '#platform'
import { filterHeaviestNetwork } from '../../infra/networks.ts'

/** Heap used by the server without any rounds. */
const PROGRAM_BYTES = 80_000_000
/**
 * V8's heap limit includes the young generation, which cannot hold rounds. Node does not report its limit, so this is
 * an estimate: it is 24 MB with the options of `npm start`, and up to 96 MB without them.
 */
const YOUNG_GENERATION_BYTES = 48 * 1024 * 1024
/** Fraction of the remaining heap available to rounds. Storing their facts and garbage collection need the rest. */
const ROUNDS_SHARE = 0.5
const CHECK_INTERVAL_MS = 250

/** A round that occupies memory or is waiting for some. */
export interface MemoryTenant {
  readonly network: string
  /** The memory that `evict` would free, in bytes. */
  readonly heapBytes: number
  /** Whether evicting it now would interrupt a user. */
  readonly isInUse: boolean
  /** Unloads the round. */
  evict(): void
  /** Called periodically to check timeouts. */
  check(): void
}

/**
 * The memory budget for all rounds on a server. A network may use whatever the others do not, since a whole school may
 * share one address. When the budget is exceeded, rounds are evicted from the network that uses the most (max-min
 * fairness): unused rounds first, and among equals the largest.
 */
export class MemoryBudget {
  readonly #bytesMax: number
  readonly #tenants = new Set<MemoryTenant>()
  #timer: NodeJS.Timeout | undefined

  /** `bytesMax` defaults to a share of the process's heap limit. */
  constructor(bytesMax = (heapBytesMax() - YOUNG_GENERATION_BYTES - PROGRAM_BYTES) * ROUNDS_SHARE) {
    this.#bytesMax = bytesMax
  }

  get freeBytes(): number {
    return [...this.#tenants].reduce((free, { heapBytes }) => free - heapBytes, this.#bytesMax)
  }

  add(tenant: MemoryTenant): void {
    if (this.#tenants.size === 0) this.#timer = unref(setInterval(() => this.check(), CHECK_INTERVAL_MS))
    this.#tenants.add(tenant)
  }

  delete(tenant: MemoryTenant): void {
    this.#tenants.delete(tenant)
    if (this.#tenants.size === 0) clearInterval(this.#timer)
  }

  /** Runs each tenant's periodic check, then evicts rounds until the rest fit the budget. */
  check(): void {
    for (const tenant of [...this.#tenants]) tenant.check()
    while (this.freeBytes < 0) {
      const holders = [...this.#tenants].filter(({ heapBytes }) => heapBytes > 0)
      const [first] = filterHeaviestNetwork(holders, ({ heapBytes }) => heapBytes).toSorted(
        (a, b) => Number(a.isInUse) - Number(b.isInUse) || b.heapBytes - a.heapBytes,
      )
      if (first === undefined) return
      first.evict()
    }
  }
}
