import type { Writable } from 'node:stream'
import type { Header } from '#shared/recording/format.ts'
import { SerialQueue } from '../../infra/serial-queue.ts'
import { readInParts } from '../../store/read-in-parts.ts'
import { StoreError } from '../../store/types.ts'
import type { NewRecording, Store } from '../../store/types.ts'
import { encodeOffThread } from './encoder.ts'
import type { Encoded, EncodingJob } from './encoder-worker.ts'

/**
 * Limit on the compressed bytes held for responses in progress. Above it, further reads are refused for any class that
 * holds some of those bytes. A typical recording is about 20 KB.
 */
const HELD_BYTES_MAX = 128_000_000
/** Number of classes whose recordings are read concurrently. */
const LANES = 4

interface TextForm extends Pick<EncodingJob, 'isWhole'> {
  /** Whether the class's personal data was erased. Part of the cache key, so that older text is not reused. */
  readonly isErased: boolean
}

interface Packed {
  readonly packed: Uint8Array | null
}

interface Download<T> {
  readonly classId: string
  readonly answers: Set<Writable>
  readonly content: Promise<T | null>
  heldBytes: number
}

/**
 * Reads the contents of recordings for download. Concurrent requests share one read and one buffer, because a whole
 * class opens its replay at the same moment. Each class has at most one read in progress, so it cannot starve others.
 */
export class Downloads {
  readonly #store: Store
  readonly #heldBytesMax: number
  readonly #texts = new Map<string, Download<Encoded>>()
  readonly #facts = new Map<string, Download<Packed>>()
  readonly #byClass = new Map<string, SerialQueue>()
  readonly #lanes = Array.from({ length: LANES }, () => new SerialQueue())

  constructor(store: Store, heldBytesMax = HELD_BYTES_MAX) {
    this.#store = store
    this.#heldBytesMax = heldBytesMax
  }

  /**
   * Returns the compressed text of a recording, which stays cached until `response` closes. Resolves to null if the
   * response closed before the read began. Rejects with `StoreError`.
   */
  text(
    { recordingId, classId, header }: NewRecording,
    { isWhole, isErased }: TextForm,
    answer: Writable,
  ): Promise<Encoded | null> {
    return this.#share(this.#texts, `${recordingId} ${isWhole} ${isErased}`, classId, answer, () =>
      encodeOffThread(
        { header: header as Header, isWhole },
        readInParts(({ fromSeq, limit }) => this.#store.readRecorded(recordingId, fromSeq, limit)),
      ),
    )
  }

  /** Like `text`, for the recording's stored facts. `packed` is null if none are stored. */
  facts({ recordingId, classId }: NewRecording, answer: Writable): Promise<Packed | null> {
    return this.#share(this.#facts, recordingId, classId, answer, async () => ({
      packed: await this.#store.readFacts(recordingId),
    }))
  }

  async #share<T extends Packed>(
    downloads: Map<string, Download<T>>,
    key: string,
    classId: string,
    answer: Writable,
    read: () => Promise<T>,
  ): Promise<T | null> {
    if (answer.destroyed) return null
    const download: Download<T> = downloads.get(key) ?? {
      classId,
      answers: new Set(),
      heldBytes: 0,
      content: this.#inTurn(classId, async () => {
        if (download.answers.size === 0) return null
        if (!this.#hasRoom(classId)) throw new StoreError('overloaded', 'Too many recordings are being sent.')
        const content = await read()
        download.heldBytes = content.packed?.byteLength ?? 0
        return content
      }),
    }
    downloads.set(key, download)
    download.answers.add(answer)
    answer.once('close', () => {
      download.answers.delete(answer)
      if (download.answers.size === 0) downloads.delete(key)
    })
    return download.content
  }

  #hasRoom(classId: string): boolean {
    const held = [...this.#texts.values(), ...this.#facts.values()].filter(({ heldBytes }) => heldBytes > 0)
    return (
      held.every(one => one.classId !== classId) ||
      held.reduce((sum, one) => sum + one.heldBytes, 0) < this.#heldBytesMax
    )
  }

  async #inTurn<T>(classId: string, work: () => Promise<T>): Promise<T> {
    const queue = this.#byClass.get(classId) ?? new SerialQueue()
    this.#byClass.set(classId, queue)
    try {
      return await queue.run(() => this.#lanes.reduce((one, other) => (other.size < one.size ? other : one)).run(work))
    } finally {
      if (queue.size === 0) this.#byClass.delete(classId)
    }
  }
}
