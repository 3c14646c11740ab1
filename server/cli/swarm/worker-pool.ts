import { Worker } from 'node:worker_threads'
import type { JobResults, PoolWorkerData, WorkerReply, WorkerJob } from './jobs.ts'

/** A job threw an error, or its worker died. */
export class JobFailed extends Error {
  override name = 'JobFailed'
}

/**
 * A pool of worker threads, each running one job at a time. It has no queue: the caller must keep at most `size` jobs
 * in progress.
 */
export class WorkerPool {
  readonly size: number
  readonly #interrupts = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #idle: Worker[] = []
  readonly #all = new Set<Worker>()

  constructor(size: number) {
    this.size = size
  }

  /** Runs a job on a worker. Rejects with `JobFailed`. If the worker dies, a later job starts a replacement. */
  run<J extends WorkerJob>(job: J): Promise<JobResults[J['kind']]> {
    const worker = this.#idle.pop() ?? this.#start()
    return new Promise((resolve, reject) => {
      const removeListeners = (): void => {
        worker.off('message', onMessage)
        worker.off('error', onError)
        worker.off('exit', onExit)
      }
      const onMessage = (reply: WorkerReply): void => {
        removeListeners()
        this.#idle.push(worker)
        if (reply.ok) resolve(reply.result as JobResults[J['kind']]) // a reply always matches its job's kind
        else reject(new JobFailed(reply.error))
      }
      const onError = (error: unknown): void => {
        removeListeners()
        this.#all.delete(worker)
        reject(new JobFailed(`the thread died: ${error instanceof Error ? error.message : String(error)}`))
      }
      const onExit = (code: number): void => onError(new Error(`exit ${code}`))
      worker.on('message', onMessage)
      worker.on('error', onError)
      worker.on('exit', onExit)
      worker.postMessage(job)
    })
  }

  /** Makes any shrink job in progress stop and return its best result so far. */
  interrupt(): void {
    Atomics.add(this.#interrupts, 0, 1)
  }

  async close(): Promise<void> {
    await Promise.all([...this.#all].map(worker => worker.terminate()))
  }

  #start(): Worker {
    const options: PoolWorkerData = { interrupts: this.#interrupts }
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { workerData: options })
    this.#all.add(worker)
    return worker
  }
}
