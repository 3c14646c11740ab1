import { SerialQueue } from './serial-queue.ts'

/** One `SerialQueue` per key. A queue exists only while it has tasks. */
export class KeyedQueues {
  readonly #queues = new Map<string, SerialQueue>()

  /** Returns the number of queued and running tasks for a key. */
  sizeOf(key: string): number {
    return this.#queues.get(key)?.size ?? 0
  }

  /** Runs `work` after all earlier tasks with the same key, and returns its result. */
  async run<T>(key: string, work: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(key) ?? new SerialQueue()
    this.#queues.set(key, queue)
    try {
      return await queue.run(work)
    } finally {
      if (queue.size === 0) this.#queues.delete(key)
    }
  }
}

/** Runs a limited number of tasks at a time. Each task waits in the queue that is shortest when it arrives. */
export class ParallelQueues {
  readonly #queues: readonly SerialQueue[]

  constructor(count: number) {
    this.#queues = Array.from({ length: count }, () => new SerialQueue())
  }

  run<T>(work: () => Promise<T>): Promise<T> {
    return this.#queues.reduce((shortest, queue) => (queue.size < shortest.size ? queue : shortest)).run(work)
  }
}
