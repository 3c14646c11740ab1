import { on } from 'node:events'
import { MessageChannel, Worker } from 'node:worker_threads'
import { logger } from '../../infra/journal.ts'
import type { RawRecord } from '../../store/types.ts'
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
export async function encodeOffThread(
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
