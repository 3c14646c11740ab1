import type { Writable } from 'node:stream'
import type { RecordingHeader } from '#shared/recording/format.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { KeyedQueues, ParallelQueues } from '../../infra/keyed-queues.ts'
import { readInBatches } from '../../store/read-in-batches.ts'
import { StoreError } from '../../store/types.ts'
import type { NewRecording, RawRecord, Store } from '../../store/types.ts'
import { on } from 'node:events'
import { MessageChannel, Worker } from 'node:worker_threads'
import { logger } from '../../infra/logger.ts'
import type { EncodedRecording, EncodingJob } from './encoder-worker.ts'

/** The worker thread. It is started on first use, and on the next use after it exits. */
let worker: Worker | null = null

function startWorker(): Worker {
  const started = new Worker(new URL('./encoder-worker.ts', import.meta.url), { execArgv: [] })
  started.on('error', error => logger.error({ err: error }, 'The thread that encodes recordings failed.'))
  started.on('exit', () => {
    worker = null
  })
  started.unref()
  return started
}

/**
 * Encodes a recording in the worker thread, which pulls `parts` one batch at a time. Rejects if `parts` throws or the
 * worker fails.
 */
async function encodeOffThread(
  job: Omit<EncodingJob, 'port'>,
  parts: AsyncIterator<RawRecord[]>,
): Promise<EncodedRecording> {
  const { port1: localPort, port2: port } = new MessageChannel()
  worker ??= startWorker()
  worker.postMessage({ ...job, port } satisfies EncodingJob, [port])
  try {
    for await (const [reply] of on(localPort, 'message', { close: ['close'] }) as AsyncIterable<
      ['more' | EncodedRecording]
    >) {
      if (reply !== 'more') return reply
      const part = await parts.next()
      localPort.postMessage(part.done === true ? null : part.value.map(({ body }) => body))
    }
    throw new Error('a recording could not be encoded')
  } finally {
    localPort.close()
  }
}

/**
 * Limit on the total compressed bytes held in memory for responses in progress. Above it, a further read is refused
 * unless its class holds none of those bytes. A typical recording is about 20 KB.
 */
const HELD_BYTES_MAX = 128_000_000
/** Number of classes whose recordings are read concurrently. */
const CONCURRENT_CLASSES = 4

interface TextOptions extends Pick<EncodingJob, 'includesTypedText'> {
  /** Whether the class's personal data was erased. Part of the cache key, so that older text is not reused. */
  readonly isErased: boolean
}

interface Compressed {
  readonly packed: Uint8Array | null
}

interface Download<T> {
  readonly classId: string
  readonly responses: Set<Writable>
  readonly content: Promise<T | null>
  heldBytes: number
}

/**
 * Reads the contents of recordings for download. Concurrent requests share one read and one buffer, because a whole
 * class opens its replay at the same moment. Each class has at most one read in progress, so it cannot starve others.
 */
export class RecordingDownloads {
  readonly #store: Store
  readonly #heldBytesMax: number
  readonly #texts = new Map<string, Download<EncodedRecording>>()
  readonly #facts = new Map<string, Download<Compressed>>()
  readonly #byClass = new KeyedQueues()
  readonly #lanes = new ParallelQueues(CONCURRENT_CLASSES)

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
    { includesTypedText, isErased }: TextOptions,
    response: Writable,
  ): Promise<EncodedRecording | null> {
    return this.#share(this.#texts, `${recordingId} ${includesTypedText} ${isErased}`, classId, response, () =>
      encodeOffThread(
        { header: header as RecordingHeader, includesTypedText },
        readInBatches(({ fromSeq, limit }) => this.#store.readRecorded(recordingId, fromSeq, limit)),
      ),
    )
  }

  /** Like `text`, for the recording's stored facts. `packed` is null if none are stored. */
  facts({ recordingId, classId }: NewRecording, response: Writable): Promise<Compressed | null> {
    return this.#share(this.#facts, recordingId, classId, response, async () => ({
      packed: await this.#store.readFacts(recordingId),
    }))
  }

  async #share<T extends Compressed>(
    downloads: Map<string, Download<T>>,
    key: string,
    classId: string,
    response: Writable,
    read: () => Promise<T>,
  ): Promise<T | null> {
    if (response.destroyed) return null
    const download: Download<T> = downloads.get(key) ?? {
      classId,
      responses: new Set(),
      heldBytes: 0,
      content: this.#enqueue(classId, async () => {
        if (download.responses.size === 0) return null
        if (!this.#hasRoom(classId)) throw new StoreError('overloaded', 'Too many recordings are being sent.')
        const content = await read()
        download.heldBytes = content.packed?.byteLength ?? 0
        return content
      }),
    }
    downloads.set(key, download)
    download.responses.add(response)
    response.once('close', () => {
      download.responses.delete(response)
      if (download.responses.size === 0) downloads.delete(key)
    })
    return download.content
  }

  #hasRoom(classId: string): boolean {
    const held = [...this.#texts.values(), ...this.#facts.values()].filter(({ heldBytes }) => heldBytes > 0)
    return held.every(item => item.classId !== classId) || sumBy(held, item => item.heldBytes) < this.#heldBytesMax
  }

  #enqueue<T>(classId: string, work: () => Promise<T>): Promise<T> {
    return this.#byClass.run(classId, () => this.#lanes.run(work))
  }
}
