import { groupCommits } from '../infra/metrics.ts'
import type { Call, CallName, Calls, Outcome } from './calls.ts'
import { PENDING_BYTES_MAX, PENDING_CALLS_MAX } from './limits.ts'
import { refusals } from './refusals.ts'
import { StoreError } from './types.ts'

/** A backend that executes store calls: the SQLite worker thread or a PostgreSQL connection. */
export interface Engine {
  /**
   * Runs a group of calls in order, in one transaction. Resolves with one outcome per call once the successful calls
   * are durable. Rejects if the outcome of the group is unknown.
   */
  run(calls: readonly Call[]): Promise<readonly Outcome[]>
  /** Called once, when no group is running. */
  close(): Promise<void>
}

/** The numbers of groups and calls sent to the engine since the store was opened. */
export interface Counts {
  readonly groups: number
  readonly calls: number
}

export interface Groups {
  /** Queues a call and resolves with its result. `bytes` counts towards the limit on pending bytes. */
  submit<K extends CallName>(call: Call & { name: K }, bytes?: number): Promise<ReturnType<Calls[K]>>
  counts(): Counts
  /** Finishes the pending calls, then closes the engine. */
  close(): Promise<void>
}

interface Pending {
  readonly call: Call
  readonly bytes: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: StoreError) => void
}

/**
 * Implements group commit. One group is in flight at a time, and the calls that arrive meanwhile form the next group,
 * so that they share one fsync. If the engine rejects, all in-flight and queued calls reject with 'storage-failed', and
 * callers cannot tell whether they were stored.
 */
export function groupCommit(engine: Engine): Groups {
  let out: readonly Pending[] = []
  let waiting: Pending[] = []
  let bytesHeld = 0
  let closed = false
  let whenIdle: (() => void) | null = null
  const counted = { groups: 0, calls: 0 }

  function settle(outcomes: readonly Outcome[]): void {
    const settled = out
    out = []
    for (const [index, { bytes, resolve, reject }] of settled.entries()) {
      bytesHeld -= bytes
      const outcome = outcomes[index]
      if (outcome?.ok === true) resolve(outcome.value)
      else if (outcome === undefined) reject(refusals.storageFailed('an answer is missing'))
      else reject(new StoreError(outcome.code, outcome.message, outcome.expectedSeq))
    }
    sendNext()
  }

  function lose(why: unknown): void {
    const lost = [...out, ...waiting]
    out = []
    waiting = []
    bytesHeld = 0
    for (const { reject } of lost) reject(refusals.storageFailed(why instanceof Error ? why.message : String(why)))
    whenIdle?.()
  }

  function sendNext(): void {
    if (out.length > 0) return
    if (waiting.length === 0) {
      whenIdle?.()
      return
    }
    out = waiting
    waiting = []
    counted.groups += 1
    counted.calls += out.length
    const answered = groupCommits.startTimer()
    engine
      .run(out.map(({ call }) => call))
      .finally(answered)
      .then(settle, lose)
  }

  return {
    submit: (call, bytes = 0) =>
      new Promise((resolve, reject) => {
        if (closed) return reject(refusals.storeClosed())
        const isFull = out.length + waiting.length >= PENDING_CALLS_MAX || bytesHeld + bytes > PENDING_BYTES_MAX
        if (isFull) return reject(refusals.overloaded())
        bytesHeld += bytes
        // The cast is safe because the engine returns the result type that `Calls` declares for this call name.
        waiting.push({ call, bytes, resolve: resolve as (value: unknown) => void, reject })
        sendNext()
      }),
    counts: () => ({ ...counted }),
    async close() {
      closed = true
      if (out.length > 0)
        await new Promise<void>(done => {
          whenIdle = done
        })
      await engine.close()
    },
  }
}
