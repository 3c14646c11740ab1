/**
 * Work that is done one piece at a time, in the order in which it was asked for. A piece that fails is told to whoever
 * asked for it, and the next one has its turn all the same.
 */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve()
  #size = 0

  /** Pieces that wait or are being done. */
  get size(): number {
    return this.#size
  }

  /** Does `work` when its turn comes, and settles as it does. */
  run<T>(work: () => Promise<T>): Promise<T> {
    this.#size++
    const done = this.#last.then(work).finally(() => this.#size--)
    this.#last = done.catch(() => {})
    return done
  }

  /** When everything that was asked for until now is done. */
  async idle(): Promise<void> {
    await this.#last
  }
}
