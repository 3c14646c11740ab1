import { groupCommitSeconds } from '../infra/metrics.ts'
import type { StoreCall, StoreCallName, StoreCalls, StoreCallOutcome } from './calls.ts'
import { PENDING_BYTES_MAX, PENDING_CALLS_MAX } from './limits.ts'
import { storeErrors } from './errors.ts'
import { StoreError } from './types.ts'

/** A backend that executes store calls: the SQLite worker thread or a PostgreSQL connection. */
export interface StoreBackend {
  /**
   * Runs a group of calls in order, in one transaction. Resolves with one outcome per call once the successful calls
   * are durable. Rejects if the outcome of the group is unknown.
   */
  run(calls: readonly StoreCall[]): Promise<readonly StoreCallOutcome[]>
  /** Called once, when no group is running. */
  close(): Promise<void>
}

export interface GroupCommitter {
  /** Queues a call and resolves with its result. `bytes` counts towards the limit on pending bytes. */
  submit<K extends StoreCallName>(call: StoreCall & { name: K }, bytes?: number): Promise<ReturnType<StoreCalls[K]>>
  /** Finishes the pending calls, then closes the backend. */
  close(): Promise<void>
}

interface Pending {
  readonly call: StoreCall
  readonly bytes: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: StoreError) => void
}

/**
 * Implements group commit for store calls. One group of calls is in flight at a time, and the calls that arrive
 * meanwhile form the next group, so that they share one fsync. If the backend rejects, all in-flight and queued calls
 * reject with 'storage-failed', and callers cannot tell whether they were stored.
 */
export function createGroupCommitter(backend: StoreBackend): GroupCommitter {
  let inFlight: readonly Pending[] = []
  let queued: Pending[] = []
  let bytesHeld = 0
  let closed = false
  let whenIdle: (() => void) | null = null

  function settle(outcomes: readonly StoreCallOutcome[]): void {
    const settled = inFlight
    inFlight = []
    for (const [index, { bytes, resolve, reject }] of settled.entries()) {
      bytesHeld -= bytes
      const outcome = outcomes[index]
      if (outcome?.ok === true) resolve(outcome.value)
      else if (outcome === undefined) reject(storeErrors.storageFailed('an answer is missing'))
      else reject(new StoreError(outcome.code, outcome.message))
    }
    sendNext()
  }

  function failAll(why: unknown): void {
    const lost = [...inFlight, ...queued]
    inFlight = []
    queued = []
    bytesHeld = 0
    for (const { reject } of lost) reject(storeErrors.storageFailed(why instanceof Error ? why.message : String(why)))
    whenIdle?.()
  }

  function sendNext(): void {
    if (inFlight.length > 0) return
    if (queued.length === 0) {
      whenIdle?.()
      return
    }
    inFlight = queued
    queued = []
    const stopTimer = groupCommitSeconds.startTimer()
    backend
      .run(inFlight.map(({ call }) => call))
      .finally(stopTimer)
      .then(settle, failAll)
  }

  return {
    submit: (call, bytes = 0) =>
      new Promise((resolve, reject) => {
        if (closed) return reject(storeErrors.storeClosed())
        const isFull = inFlight.length + queued.length >= PENDING_CALLS_MAX || bytesHeld + bytes > PENDING_BYTES_MAX
        if (isFull) return reject(storeErrors.overloaded())
        bytesHeld += bytes
        // The cast is safe because the backend returns the result type that `StoreCalls` declares for this call name.
        queued.push({ call, bytes, resolve: resolve as (value: unknown) => void, reject })
        sendNext()
      }),
    async close() {
      closed = true
      if (inFlight.length > 0)
        await new Promise<void>(done => {
          whenIdle = done
        })
      await backend.close()
    },
  }
}
