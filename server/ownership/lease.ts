// One server's lease on all the classes that it serves (Gray and Cheriton, 1989). While the lease is valid, no other
// server on the same database can claim those classes. A server that crashes or stalls loses them when it expires.
//
// The server counts the lease from the moment it sent the renewal, on a monotonic clock, so it normally considers the
// lease expired before the database does. A suspended machine or a jump of the database's clock can break that order.
// Each class's fencing epoch covers those cases: the database rejects writes from a former owner.
//
// Renewals have their own database connection, but deliberately run on the main event loop: a server whose loop is
// frozen serves nobody, and must lose its classes.

import { logger } from '../infra/logger.ts'
import type { Store } from '../store/types.ts'

export const LEASE_MS = 5_000
/** Time from the start of one renewal to the start of the next, so that a slow or failed one is followed at once. */
const RENEW_MS = 1_000
/** Allowance for drift between this machine's clock and the database's. */
const MARGIN_MS = 100

export interface LeaseEvents {
  /**
   * Called before each renewal. The function that it returns receives the result: the epoch of each open class that
   * this server owns, by class id.
   */
  renewing(): (owned: ReadonlyMap<string, number>) => void
  failed(error: unknown): void
}

export class Lease {
  readonly serverId: string
  readonly #store: Store
  #untilMs = 0
  #lastSentMs = 0
  #timer: NodeJS.Timeout | null = null
  #renewal: Promise<void> = Promise.resolve()
  #ended = false

  constructor(store: Store, serverId: string) {
    this.#store = store
    this.serverId = serverId
  }

  /** The local expiry time, on the clock of `performance.now()`. */
  get untilMs(): number {
    return this.#untilMs
  }
  get isValid(): boolean {
    return performance.now() < this.#untilMs
  }

  /**
   * Acquires the lease and renews it periodically. `address` is where other servers reach this one. Rejects if the
   * first renewal fails.
   */
  async start(address: string, events: LeaseEvents): Promise<void> {
    await this.#renew(address, events)
    this.#scheduleRenewal(address, events)
  }

  #scheduleRenewal(address: string, events: LeaseEvents): void {
    if (this.#ended) return
    const delayMs = Math.max(0, this.#lastSentMs + RENEW_MS - performance.now())
    this.#timer = setTimeout(() => {
      this.#renewal = this.#renew(address, events)
        .catch(events.failed)
        .then(() => this.#scheduleRenewal(address, events))
    }, delayMs)
  }

  async #renew(address: string, events: LeaseEvents): Promise<void> {
    const onRenewed = events.renewing()
    const sentMs = performance.now()
    this.#lastSentMs = sentMs
    const owned = await this.#store.renewLease({ serverId: this.serverId, address }, LEASE_MS)
    this.#untilMs = sentMs + LEASE_MS - MARGIN_MS
    onRenewed(new Map(owned.map(({ classId, ownerEpoch }) => [classId, ownerEpoch])))
  }

  /** Logs that this server owns a class. The logs of all servers together show whether two ever owned it at once. */
  logOwnership(classId: string, epoch: number): void {
    logger.debug(
      {
        class: classId,
        epoch,
        server: this.serverId,
        untilMs: Math.round(Date.now() + this.#untilMs - performance.now()),
      },
      'This server owns the class.',
    )
  }

  /** Stops renewing. The lease stays valid until it expires. */
  async stop(): Promise<void> {
    this.#ended = true
    if (this.#timer !== null) clearTimeout(this.#timer)
    await this.#renewal
  }

  /**
   * Releases the lease, so that other servers can acquire the classes at once. The caller must have stopped serving
   * them.
   */
  async release(): Promise<void> {
    this.#untilMs = 0
    logger.debug({ server: this.serverId }, 'This server is releasing its classes.')
    await this.#store.endLease(this.serverId)
  }
}
