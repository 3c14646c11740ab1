import { KeyedQueues } from '../infra/keyed-queues.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import { runInSlices } from '../infra/time-slices.ts'
import { tooManyRequests } from './refusal.ts'
import type { WorkContext } from './roll.ts'

/** Maximum number of queued replays per class. A page that is refused retries automatically. */
const QUEUED_REPLAYS_MAX = 8

/**
 * Replays submitted rounds one at a time. Each replay holds a whole simulation in memory, and competes for time slices
 * with classes that are finishing or restoring a round. Networks take turns, as do the classes within a network, so a
 * heavy sender mostly delays its own requests.
 */
export class ReplayQueue {
  readonly #classQueues = new KeyedQueues()
  readonly #networkQueues = new KeyedQueues()
  readonly #globalQueue = new SerialQueue()

  /** Queues `steps` and runs them in time slices. Rejects with `WorkRefused` if the class's queue is full. */
  async run<R>({ code, network }: Pick<WorkContext, 'code' | 'network'>, steps: Iterator<unknown, R>): Promise<R> {
    if (this.#classQueues.sizeOf(code) >= QUEUED_REPLAYS_MAX) throw tooManyRequests()
    return this.#classQueues.run(code, () =>
      this.#networkQueues.run(network, () => this.#globalQueue.run(() => runInSlices(steps))),
    )
  }
}
