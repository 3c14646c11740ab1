import { KeyedQueues } from '../infra/keyed-queues.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import { runInSlices } from '../infra/time-slices.ts'
import { tooMuch } from './refusal.ts'
import type { Visit } from './roll.ts'

/** Maximum number of queued replays per class. A page that is refused retries automatically. */
const WAITING_MAX = 8

/**
 * Replays submitted rounds one at a time. Each replay holds a whole simulation in memory, and competes for time slices
 * with classes that are finishing or restoring a round. Networks take turns, as do the classes within a network, so a
 * heavy sender mostly delays its own requests.
 */
export class Replays {
  readonly #ofClass = new KeyedQueues()
  readonly #ofNetwork = new KeyedQueues()
  readonly #ofAll = new SerialQueue()

  /** Queues `steps` and runs them in time slices. Rejects with `WorkRefused` if the class's queue is full. */
  async run<R>({ code, network }: Pick<Visit, 'code' | 'network'>, steps: Iterator<unknown, R>): Promise<R> {
    if (this.#ofClass.sizeOf(code) >= WAITING_MAX) throw tooMuch()
    return this.#ofClass.run(code, () => this.#ofNetwork.run(network, () => this.#ofAll.run(() => runInSlices(steps))))
  }
}
