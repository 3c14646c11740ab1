import { SerialQueue } from './serial-queue.ts'

/** A `SerialQueue` for each key, which is there only while something waits in it. */
export class KeyedQueues {
  readonly #queues = new Map<string, SerialQueue>()

  /** Pieces of this key that wait or are being done. */
  sizeOf(key: string): number {
    return this.#queues.get(key)?.size ?? 0
  }

  /** Does `work` after all that was asked for under this key, and settles as it does. */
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
