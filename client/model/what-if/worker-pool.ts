import type { ForkPlan } from '#shared/fork/change.ts'
import type { PlayedRound } from '#shared/fork/run.ts'
import type { FuturesResponse, FuturesRequest } from '../../workers/futures-worker.ts'
import { startWorker } from '../../workers/start-worker.ts'

/** The pool's interface to a worker. */
export interface WorkerHandle {
  post(message: FuturesRequest): void
  onResponse: (response: FuturesResponse) => void
  terminate(): void
}

/** Futures per job. Small, so that urgent jobs never wait long and all workers finish at about the same time. */
const BATCH_SIZE = 5

interface Job {
  plan: ForkPlan
  futures: readonly number[]
  priority: number
  signal: AbortSignal
  resolve: (violations: string[][]) => void
  reject: (error: Error) => void
}

/**
 * Simulates futures (random continuations of a round) on several workers, in priority order. Aborted jobs are dropped.
 */
export class WorkerPool {
  readonly #handles: readonly WorkerHandle[]
  readonly #idle: WorkerHandle[]
  readonly #jobs: Job[] = []
  readonly #running = new Map<number, { job: Job; handle: WorkerHandle }>()
  #id = 0

  constructor(round: PlayedRound, handles: readonly WorkerHandle[]) {
    this.#handles = handles
    this.#idle = [...handles]
    for (const handle of handles) {
      handle.onResponse = response => this.#handleResponse(response)
      // Workers do not need the facts, which are most of the data.
      handle.post({
        kind: 'round',
        round: { recording: round.recording, checkpoints: round.checkpoints, endMs: round.endMs, facts: null },
      })
    }
  }

  /**
   * Simulates the futures and passes each batch's violations to `onBatch`. A lower `priority` runs first. Never settles
   * once aborted; rejects if a worker fails.
   */
  async run(
    plan: ForkPlan,
    futures: readonly number[],
    priority: number,
    signal: AbortSignal,
    onBatch: (violations: string[][], played: readonly number[]) => void,
  ): Promise<void> {
    const parts: Promise<void>[] = []
    for (let index = 0; index < futures.length; index += BATCH_SIZE) {
      const batch = futures.slice(index, index + BATCH_SIZE)
      parts.push(
        new Promise<string[][]>((resolve, reject) => {
          this.#jobs.push({ plan, futures: batch, priority, signal, resolve, reject })
        }).then(violations => onBatch(violations, batch)),
      )
    }
    this.#dispatch()
    await Promise.all(parts)
  }

  terminate(): void {
    for (const handle of this.#handles) handle.terminate()
    this.#jobs.length = 0
  }

  #handleResponse(response: FuturesResponse): void {
    const running = this.#running.get(response.id)
    if (running === undefined) return
    this.#running.delete(response.id)
    this.#idle.push(running.handle)
    if (!running.job.signal.aborted) {
      if (response.violated === null) running.job.reject(new Error(response.error))
      else running.job.resolve(response.violated)
    }
    this.#dispatch()
  }

  #dispatch(): void {
    for (let handle = this.#idle.at(-1); handle !== undefined; handle = this.#idle.at(-1)) {
      const next = this.#next()
      if (next === undefined) return
      this.#idle.pop()
      const id = ++this.#id
      this.#running.set(id, { job: next, handle })
      handle.post({ kind: 'run', id, plan: next.plan, futures: next.futures })
    }
  }

  /** Removes and returns the oldest job of the lowest priority value, after dropping aborted jobs. */
  #next(): Job | undefined {
    for (let index = this.#jobs.length - 1; index >= 0; index--)
      if (this.#jobs[index]?.signal.aborted === true) this.#jobs.splice(index, 1)
    let best = 0
    for (let index = 1; index < this.#jobs.length; index++)
      if ((this.#jobs[index]?.priority ?? Infinity) < (this.#jobs[best]?.priority ?? Infinity)) best = index
    return this.#jobs.splice(best, 1)[0]
  }
}

/** Starts one worker per CPU core, up to four. */
export function createWorkers(): WorkerHandle[] {
  const count = Math.max(1, Math.min(4, navigator.hardwareConcurrency))
  return Array.from({ length: count }, () => {
    const starting = startWorker('futures')
    const handle: WorkerHandle = {
      post: message => void starting.then(worker => worker.postMessage(message)),
      onResponse: () => undefined,
      terminate: () => void starting.then(worker => worker.terminate()),
    }
    void starting.then(worker =>
      worker.addEventListener('message', ({ data }: MessageEvent<FuturesResponse>) => handle.onResponse(data)),
    )
    return handle
  })
}
