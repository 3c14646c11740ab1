import { groupCommits } from '../infra/metrics.ts'
import type { Call, CallName, Calls, Outcome } from './calls.ts'
import { PENDING_BYTES_MAX, PENDING_CALLS_MAX } from './limits.ts'
import { refusals } from './refusals.ts'
import { StoreError } from './types.ts'

/** What runs the calls of a store: the worker that has SQLite's file, or a connection to PostgreSQL. */
export interface Engine {
  /**
   * Runs one group of calls, in order and in one transaction. Gives an outcome for each when all that succeeded is
   * durable; rejects, saying why, when nobody knows what became of them.
   */
  run(calls: readonly Call[]): Promise<readonly Outcome[]>
  /** Called once, when nothing is running. */
  close(): Promise<void>
}

/** What a store has done since it was opened. */
export interface Counts {
  readonly groups: number
  readonly calls: number
}

export interface Groups {
  /** `bytes`: how much of what may wait at once this call takes up. */
  ask<K extends CallName>(call: Call & { name: K }, bytes?: number): Promise<ReturnType<Calls[K]>>
  counts(): Counts
  /** Finishes what was asked before. */
  close(): Promise<void>
}

interface Pending {
  readonly call: Call
  readonly bytes: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: StoreError) => void
}

/**
 * Group commit: one group of calls is out at a time, and what arrives meanwhile is the next group, so that a group
 * costs one wait for the disk. An engine that fails takes what waits down with it: rejected, and not known to be
 * stored.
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
    ask: (call, bytes = 0) =>
      new Promise((resolve, reject) => {
        if (closed) return reject(refusals.storeClosed())
        const isFull = out.length + waiting.length >= PENDING_CALLS_MAX || bytesHeld + bytes > PENDING_BYTES_MAX
        if (isFull) return reject(refusals.overloaded())
        bytesHeld += bytes
        // An engine answers a call by its name with that call's result: `Calls` is its type on both sides.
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
