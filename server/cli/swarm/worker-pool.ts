import { Worker } from 'node:worker_threads'
import type { Answers, CrewOptions, FromCrew, Job } from './jobs.ts'

/** A job threw an error, or its worker died. */
export class JobFailed extends Error {
  override name = 'JobFailed'
}

/**
 * A pool of worker threads, each running one job at a time. It has no queue: the caller must keep at most `size` jobs
 * in progress.
 */
export class Crew {
  readonly size: number
  readonly #interrupts = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #idle: Worker[] = []
  readonly #all = new Set<Worker>()

  constructor(size: number) {
    this.size = size
  }

  /** Runs a job on a worker. Rejects with `JobFailed`. If the worker dies, a later job starts a replacement. */
  run<J extends Job>(job: J): Promise<Answers[J['kind']]> {
    const worker = this.#idle.pop() ?? this.#start()
    return new Promise((settle, fail) => {
      const leave = (): void => {
        worker.off('message', answered)
        worker.off('error', died)
        worker.off('exit', ended)
      }
      const answered = (reply: FromCrew): void => {
        leave()
        this.#idle.push(worker)
        if (reply.ok) settle(reply.answer as Answers[J['kind']]) // a reply always matches its job's kind
        else fail(new JobFailed(reply.error))
      }
      const died = (error: unknown): void => {
        leave()
        this.#all.delete(worker)
        fail(new JobFailed(`the thread died: ${error instanceof Error ? error.message : String(error)}`))
      }
      const ended = (code: number): void => died(new Error(`exit ${code}`))
      worker.on('message', answered)
      worker.on('error', died)
      worker.on('exit', ended)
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
    const options: CrewOptions = { interrupts: this.#interrupts }
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { workerData: options })
    this.#all.add(worker)
    return worker
  }
}
