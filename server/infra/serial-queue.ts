/**
 * Runs asynchronous tasks one at a time, in FIFO order. A failed task rejects its own promise and does not affect later
 * tasks.
 */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve()
  #size = 0

  /** The number of queued and running tasks. */
  get size(): number {
    return this.#size
  }

  /** Runs `work` after all earlier tasks, and returns its result. */
  run<T>(work: () => Promise<T>): Promise<T> {
    this.#size++
    const done = this.#last.then(work).finally(() => this.#size--)
    this.#last = done.catch(() => {})
    return done
  }

  /** Resolves once all tasks queued so far have finished. */
  async idle(): Promise<void> {
    await this.#last
  }
}
