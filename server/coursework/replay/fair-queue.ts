/** Who a job is for, and its estimated cost in any fixed unit. */
export interface JobTicket {
  readonly network: string
  /** Senders who share their turns, such as the listed students of one class. */
  readonly group: string
  /** A waiting job can lose its place to one of its group with a lower rank. Default: 0. */
  readonly rank?: number
  readonly cost: number
  /** A long job never takes the last free slot from short jobs. */
  readonly isLong: boolean
}

interface Waiting extends JobTicket {
  start(): void
  drop(reason: unknown): void
}

/**
 * Decides which jobs run in a fixed number of slots. The next job is that of the network that will have been served
 * least once the job has run, and within a network, that of the group that will have been served least. A heavy sender
 * thus delays mostly its own jobs. Service is counted from the last time that the queue was idle.
 */
export class FairQueue {
  readonly #slots: number
  readonly #waiting = new Set<Waiting>()
  readonly #running = new Set<JobTicket>()
  readonly #servedNetworks = new Map<string, number>()
  readonly #servedGroups = new Map<string, number>()

  /** `slots` must be at least 2. */
  constructor(slots: number) {
    this.#slots = slots
  }

  /** Returns the number of waiting and running jobs of a group. */
  sizeOf(group: string): number {
    return [...this.#waiting, ...this.#running].filter(job => job.group === group).length
  }

  /** Rejects the group's waiting job with the highest rank, if that is above `rank`. Returns whether it did. */
  displace(group: string, rank: number, reason: Error): boolean {
    const later = [...this.#waiting].filter(job => job.group === group && (job.rank ?? 0) > rank)
    minBy(later, job => -(job.rank ?? 0))?.drop(reason)
    return later.length > 0
  }

  /** Runs `work` in its turn. Rejects with the signal's reason if the signal aborts before then. */
  run<T>(ticket: JobTicket, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted()
      const onAbort = (): void => job.drop(signal.reason)
      const job: Waiting = {
        ...ticket,
        drop: reason => {
          signal.removeEventListener('abort', onAbort)
          this.#waiting.delete(job)
          reject(reason)
        },
        start: () => {
          signal.removeEventListener('abort', onAbort)
          work()
            .finally(() => {
              this.#running.delete(job)
              this.#startNext()
            })
            .then(resolve, reject)
        },
      }
      signal.addEventListener('abort', onAbort, { once: true })
      this.#waiting.add(job)
      this.#startNext()
    })
  }

  #startNext(): void {
    if (this.#running.size >= this.#slots) return
    const mayBeLong = [...this.#running].filter(({ isLong }) => isLong).length < this.#slots - 1
    const eligible = [...this.#waiting].filter(({ isLong }) => mayBeLong || !isLong)
    const networkTotal = ({ network, cost }: JobTicket): number => (this.#servedNetworks.get(network) ?? 0) + cost
    const groupTotal = ({ group, cost }: JobTicket): number => (this.#servedGroups.get(group) ?? 0) + cost
    const network = minBy(eligible, networkTotal)?.network
    const next = minBy(
      eligible.filter(job => job.network === network),
      groupTotal,
    )
    if (next !== undefined) {
      this.#servedNetworks.set(next.network, networkTotal(next))
      this.#servedGroups.set(next.group, groupTotal(next))
      this.#waiting.delete(next)
      this.#running.add(next)
      next.start()
    } else if (this.#running.size === 0) {
      this.#servedNetworks.clear()
      this.#servedGroups.clear()
    }
  }
}

/** Returns the first of the items with the lowest value. */
const minBy = <T>(items: readonly T[], valueOf: (item: T) => number): T | undefined =>
  items.reduce<T | undefined>(
    (min, item) => (min === undefined || valueOf(item) < valueOf(min) ? item : min),
    undefined,
  )
