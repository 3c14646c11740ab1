import { on } from 'node:events'
import { MessageChannel, Worker } from 'node:worker_threads'
import { journal } from '../../infra/journal.ts'
import type { RawRecord } from '../../store/types.ts'
import type { Encoded, EncodingJob } from './encoder-worker.ts'

/** Started for the first recording, and again after it has died. */
let worker: Worker | null = null

function startWorker(): Worker {
  const started = new Worker(new URL('./encoder-worker.ts', import.meta.url), { execArgv: [] })
  started.on('error', error => journal.error({ err: error }, 'The thread that encodes recordings failed.'))
  started.on('exit', () => {
    worker = null
  })
  started.unref()
  return started
}

/**
 * Has a recording encoded in another thread, which is handed the next of `parts` when it is through with the last.
 * Rejects with what `parts` throws, and when the thread fails.
 */
export async function encodeOffThread(
  job: Omit<EncodingJob, 'port'>,
  parts: AsyncIterator<RawRecord[]>,
): Promise<Encoded> {
  const { port1: own, port2: port } = new MessageChannel()
  worker ??= startWorker()
  worker.postMessage({ ...job, port } satisfies EncodingJob, [port])
  try {
    for await (const [said] of on(own, 'message', { close: ['close'] }) as AsyncIterable<['more' | Encoded]>) {
      if (said !== 'more') return said
      const part = await parts.next()
      own.postMessage(part.done === true ? null : part.value.map(({ body }) => body))
    }
    throw new Error('a recording could not be encoded')
  } finally {
    own.close()
  }
}
