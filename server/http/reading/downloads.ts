import type { Writable } from 'node:stream'
import type { Header } from '#shared/recording/format.ts'
import { SerialQueue } from '../../infra/serial-queue.ts'
import { readInParts } from '../../store/read-in-parts.ts'
import { StoreError } from '../../store/types.ts'
import type { NewRecording, Store } from '../../store/types.ts'
import { encodeOffThread } from './encoder.ts'
import type { Encoded, EncodingJob } from './encoder-worker.ts'

/**
 * While answers that are under way hold so many packed bytes, nothing more is read for a class that holds some of them.
 * A usual recording has some 20 KB.
 */
const HELD_BYTES_MAX = 128_000_000
/** Classes whose recordings are read at a time; the others wait for their turn. */
const LANES = 4

interface TextForm extends Pick<EncodingJob, 'isWhole'> {
  /** What is personal was taken out of the class, so a text from before that will not do. */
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
 * The contents of recordings on their way to pages. Each is read once and held once for all who want it meanwhile: a
 * whole class opens its replay in the same moment. A class has one read at a time, so it cannot crowd others out.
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
   * The text of a recording, held until `answer` closes; null if it has closed before the reading began.
   * Rejects with `StoreError`.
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

  /** Its kept facts, in the same way; `packed` is null where none are kept. */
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
