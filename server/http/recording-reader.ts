import { SerialQueue } from '../infra/serial-queue.ts'
import { StoreError } from '../store/types.ts'
import type { NewRecording, Store } from '../store/types.ts'

/**
 * Ids that wait to be read; whoever asks for one more is told to come back. Most of so many are made up, and take no
 * time.
 */
const WAITING_MAX = 1_000

/**
 * Looks recordings up for whoever asks: one at a time, and once for all who ask meanwhile. Made-up ids by the thousand
 * would else keep the disk from the classes that are being played. What a recording holds is read by `Downloads`.
 */
export class RecordingReader {
  readonly #store: Store
  readonly #waiting = new Map<string, Promise<NewRecording | null>>()
  readonly #reads = new SerialQueue()

  constructor(store: Store) {
    this.#store = store
  }

  /** Null for an id without a recording. Rejects with 'overloaded' when too many others wait. */
  read(id: string): Promise<NewRecording | null> {
    const same = this.#waiting.get(id)
    if (same !== undefined) return same
    if (this.#waiting.size >= WAITING_MAX)
      return Promise.reject(new StoreError('overloaded', 'Too many recordings are asked for. Try again in a moment.'))
    const read = this.#reads.run(() => this.#store.readRecording(id).finally(() => this.#waiting.delete(id)))
    this.#waiting.set(id, read)
    return read
  }
}
