// Paces joins when many pages reconnect at once, as after a failover. A page gives up on a join after some seconds and
// starts another, so a server that worked on all of them at once would complete none in time, and get ever more.
//
// The server starts one join per turn of the event loop, and the classes take turns. It reads its sockets in between,
// so it learns which of the waiting joins have been abandoned. A join that waits for the store or for its round to load
// counts only against its own class's limit, so a slow class delays no other.

import { nextTurn } from '#platform'
import { SerialQueue } from '../infra/serial-queue.ts'

/**
 * Maximum number of one class's joins in progress. Those of newcomers share writes, and each waits up to a second for
 * a loading round, so a lower limit would make the last of a lecture hall time out.
 */
export const CONCURRENT_JOINS_MAX = 50

/** Holds at most one entry per class. */
const starts = new SerialQueue()

/** The queue of one class's joins. */
export class JoinTurns {
  readonly #waiting = new SerialQueue()
  #runningCount = 0
  #onFinished = (): void => {}

  /** Runs `join` in its turn, and returns its result. Resolves to null instead if it has been abandoned by then. */
  async run<T>(isAbandoned: () => boolean, join: () => Promise<T>): Promise<T | null> {
    const hasTurn = await this.#waiting.run(async () => {
      if (this.#runningCount >= CONCURRENT_JOINS_MAX)
        await new Promise<void>(resolve => {
          this.#onFinished = resolve
        })
      if (!isAbandoned()) await starts.run(() => nextTurn())
      if (isAbandoned()) return false
      this.#runningCount++
      return true
    })
    if (!hasTurn) return null
    try {
      return await join()
    } finally {
      this.#runningCount--
      this.#onFinished()
    }
  }
}
