import { getHeapStatistics } from 'node:v8'
import { ofHeaviestNetwork } from '../../infra/networks.ts'

/** The heap that the program takes before any round is played. */
const PROGRAM_BYTES = 80_000_000
/** Rounds have this share of the rest: to keep their facts and to collect garbage needs room too. */
const ROUNDS_SHARE = 0.5
const LOOK_EVERY_MS = 250

/** A round that takes memory, or waits for some. */
export interface Tenant {
  readonly network: string
  /** What `evict` would free, in bytes. */
  readonly heapBytes: number
  /** Whether anybody would miss it now. */
  readonly isInUse: boolean
  /** Leaves the memory. */
  evict(): void
  /** Time has passed. */
  look(): void
}

/**
 * The memory of all rounds of a server. A network may use what no other one wants, since a whole school may have one
 * address. When there is too little, the network that has the most gives way (max-min fairness): first with what nobody
 * would miss, then with its largest round.
 */
export class MemoryBudget {
  readonly #bytesMax: number
  readonly #tenants = new Set<Tenant>()
  #timer: NodeJS.Timeout | undefined

  /** `bytesMax`: absent, as much as the heap of this process allows. */
  constructor(bytesMax = (getHeapStatistics().heap_size_limit - PROGRAM_BYTES) * ROUNDS_SHARE) {
    this.#bytesMax = bytesMax
  }

  get freeBytes(): number {
    return [...this.#tenants].reduce((free, { heapBytes }) => free - heapBytes, this.#bytesMax)
  }

  add(tenant: Tenant): void {
    if (this.#tenants.size === 0) this.#timer = setInterval(() => this.look(), LOOK_EVERY_MS).unref()
    this.#tenants.add(tenant)
  }

  delete(tenant: Tenant): void {
    this.#tenants.delete(tenant)
    if (this.#tenants.size === 0) clearInterval(this.#timer)
  }

  /** Lets each tenant look at the time, and evicts until the rest fits. */
  look(): void {
    for (const tenant of [...this.#tenants]) tenant.look()
    while (this.freeBytes < 0) {
      const holders = [...this.#tenants].filter(({ heapBytes }) => heapBytes > 0)
      const [first] = ofHeaviestNetwork(holders, ({ heapBytes }) => heapBytes).toSorted(
        (one, other) => Number(one.isInUse) - Number(other.isInUse) || other.heapBytes - one.heapBytes,
      )
      if (first === undefined) return
      first.evict()
    }
  }
}
