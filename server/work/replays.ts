import { KeyedQueues } from '../infra/keyed-queues.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import { runInSlices } from '../infra/time-slices.ts'
import { tooMuch } from './refusal.ts'
import type { Visit } from './roll.ts'

/** Rounds of one class that may wait to be played again. A page that is turned away tries again by itself. */
const WAITING_MAX = 8

/**
 * Rounds that were handed in are played again one at a time: each holds a whole simulation, and takes its slices from
 * the same queue as a class that ends a round or comes back after a restart. Networks take turns, and within a network
 * its classes do, so whoever sends many waits for themselves.
 */
export class Replays {
  readonly #ofClass = new KeyedQueues()
  readonly #ofNetwork = new KeyedQueues()
  readonly #ofAll = new SerialQueue()

  /** Takes the steps when their turn has come. Rejects with `WorkRefused` where too many of the class wait. */
  async run<R>({ code, network }: Pick<Visit, 'code' | 'network'>, steps: Iterator<unknown, R>): Promise<R> {
    if (this.#ofClass.sizeOf(code) >= WAITING_MAX) throw tooMuch()
    return this.#ofClass.run(code, () => this.#ofNetwork.run(network, () => this.#ofAll.run(() => runInSlices(steps))))
  }
}
