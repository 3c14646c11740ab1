import { journal } from '../infra/journal.ts'
import type { Store } from '../store/types.ts'

/**
 * The lease of one server on all classes that it serves, for several servers on one database (after Gray and Cheriton,
 * 1989). While it runs no other server can claim them. It is renewed long before it ends; a server that is gone, or
 * stands still for long, loses its classes when it is over.
 *
 * Its end is counted from before the database was asked, on a clock that runs on while the process stands still: so
 * this side takes the lease for over before the database does. Where that fails, because the machine slept or the
 * database's own clock leapt, the epochs of the classes stand behind it: an older owner can write nothing, and is told
 * of nothing as its own.
 */

const LEASE_MS = 5_000
const RENEW_MS = 1_000
/** Two machines' clocks run at slightly different paces. */
const MARGIN_MS = 100

export interface LeaseEvents {
  /**
   * Called before each question for the lease; what it returns is called with the answer: the open classes that the
   * lease is on, by id, with their epochs.
   */
  asked(): (owned: ReadonlyMap<string, number>) => void
  failed(error: unknown): void
}

export class Lease {
  readonly serverId: string
  readonly #store: Store
  #untilMs = 0
  #timer: NodeJS.Timeout | null = null
  #asking: Promise<void> = Promise.resolve()
  #ended = false

  constructor(store: Store, serverId: string) {
    this.#store = store
    this.serverId = serverId
  }

  /** When it is over for this side, on the clock of `performance.now()`. */
  get untilMs(): number {
    return this.#untilMs
  }
  get runs(): boolean {
    return performance.now() < this.#untilMs
  }

  /**
   * Takes the lease and keeps it. `address`: where other servers reach this one. Rejects when the first question fails.
   */
  async begin(address: string, events: LeaseEvents): Promise<void> {
    await this.#renew(address, events)
    this.#goOn(address, events)
  }

  #goOn(address: string, events: LeaseEvents): void {
    if (this.#ended) return
    this.#timer = setTimeout(() => {
      this.#asking = this.#renew(address, events)
        .catch(events.failed)
        .then(() => this.#goOn(address, events))
    }, RENEW_MS)
  }

  async #renew(address: string, events: LeaseEvents): Promise<void> {
    const answered = events.asked()
    const sentMs = performance.now()
    const owned = await this.#store.renewLease({ serverId: this.serverId, address }, LEASE_MS)
    this.#untilMs = sentMs + LEASE_MS - MARGIN_MS
    answered(new Map(owned.map(({ classId, ownerEpoch }) => [classId, ownerEpoch])))
  }

  /**
   * Writes down that this server has a class: so the journals of all servers together show whether two ever had it at
   * once.
   */
  note(classId: string, epoch: number): void {
    journal.debug(
      {
        class: classId,
        epoch,
        server: this.serverId,
        untilMs: Math.round(Date.now() + this.#untilMs - performance.now()),
      },
      'This server has the class.',
    )
  }

  /** Renews it no more; it runs on until it is over. */
  async stop(): Promise<void> {
    this.#ended = true
    if (this.#timer !== null) clearTimeout(this.#timer)
    await this.#asking
  }

  /** Lets others have the classes at once. Nothing of them may be done here any more. */
  async giveUp(): Promise<void> {
    this.#untilMs = 0
    journal.debug({ server: this.serverId }, 'This server gives its classes up.')
    await this.#store.endLease(this.serverId)
  }
}
