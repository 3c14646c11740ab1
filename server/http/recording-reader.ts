import { SerialQueue } from '../infra/serial-queue.ts'
import { StoreError } from '../store/types.ts'
import type { NewRecording, Store } from '../store/types.ts'

/**
 * Maximum number of queued lookups; further ones are refused. A queue this long consists mostly of guessed ids, which
 * are quick to look up.
 */
const PENDING_MAX = 1_000

/**
 * Looks up recordings by id, one at a time, and merges concurrent lookups of the same id. Otherwise a flood of guessed
 * ids could starve running classes of store access. `RecordingDownloads` reads the contents of a recording.
 */
export class RecordingReader {
  readonly #store: Store
  readonly #pending = new Map<string, Promise<NewRecording | null>>()
  readonly #reads = new SerialQueue()

  constructor(store: Store) {
    this.#store = store
  }

  /** Resolves to null for an unknown id. Rejects with `StoreError` 'overloaded' if the queue is full. */
  read(id: string): Promise<NewRecording | null> {
    const existing = this.#pending.get(id)
    if (existing !== undefined) return existing
    if (this.#pending.size >= PENDING_MAX)
      return Promise.reject(new StoreError('overloaded', 'Too many recording reads are pending.'))
    const read = this.#reads.run(() => this.#store.readRecording(id).finally(() => this.#pending.delete(id)))
    this.#pending.set(id, read)
    return read
  }
}
