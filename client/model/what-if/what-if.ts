import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { NO_FUTURES, countFuture, pointOfNoReturn } from '#shared/fork/futures.ts'
import type { FutureCounts } from '#shared/fork/futures.ts'
import type { ForkPlan } from '#shared/fork/change.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { forkPlanAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import type { WorkerPool } from './worker-pool.ts'
import type { ReplayRound } from '../replay/replay.ts'

/**
 * Futures simulated per alternative and fork time. A future is one continuation of the round, with its own random seed.
 */
export const FUTURE_COUNT = 100
export const CURVE_POINT_COUNT = 60
/**
 * The curve of violation rate over fork time is computed in passes, so that its shape appears early. Each entry is the
 * number of futures per point after that pass.
 */
const PASSES: readonly number[] = [5, 30, FUTURE_COUNT]
/** Futures of the chosen alternative that are simulated before the curve, for a quick estimate. */
export const QUICK_ESTIMATE_FUTURE_COUNT = 30
/**
 * Job priorities, of which lower values run first: an estimate at the cursor, the curve's first pass, the rest of the
 * chosen alternative, the other alternatives, and the curve's later passes.
 */
const PRIORITY = { chosen: 0, shape: 1, exact: 2, other: 3, finer: 4 }

export interface CurvePoint {
  atMs: SimMs
  shares: FutureCounts
}
/** The remaining futures of one pass at one fork time. */
interface PendingBatch {
  plan: ForkPlan
  priority: number
  futures: readonly number[]
}

/**
 * Returns the percentage of futures that violate an invariant (any, if it is null), or null if there are no futures.
 */
export function violationPercent(
  { total, violating, byInvariant }: FutureCounts,
  invariant: string | null,
): number | null {
  return total === 0 ? null : (100 * (invariant === null ? violating : (byInvariant[invariant] ?? 0))) / total
}

/** Returns the invariants that any of these futures violate. */
export function violatedInvariants(all: readonly FutureCounts[]): ReadonlySet<string> {
  return new Set(all.flatMap(({ byInvariant }) => Object.keys(byInvariant)))
}

const futureNumbers = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index + 1)

/** Returns the indices below `count` in bit-reversed order, so that each one halves the largest gap. */
export function coarseToFineIndices(count: number): number[] {
  const bits = Math.ceil(Math.log2(count))
  const reversed = (n: number): number =>
    [...n.toString(2).padStart(bits, '0')].toReversed().reduce((sum, bit) => sum * 2 + Number(bit), 0)
  return Array.from({ length: 2 ** bits }, (_, n) => reversed(n)).filter(n => n < count)
}

/** Simulates a round's futures: for each alternative at the cursor, and for a curve over all fork times. */
export class WhatIfRunner {
  readonly #round: ReplayRound
  readonly #workerPool: WorkerPool
  readonly #shares = signal<ReadonlyMap<string, FutureCounts>>(new Map())
  readonly #curve = signal<readonly CurvePoint[]>([])
  readonly #progress = signal<number | null>(null)
  readonly #stopped = signal(false)
  readonly #error = signal<string | null>(null)
  #evaluationAbort = new AbortController()
  #curveAbort = new AbortController()
  #curveKey = ''
  #times = 0
  #pending: readonly PendingBatch[] = []

  constructor(round: ReplayRound, workerPool: WorkerPool) {
    this.#round = round
    this.#workerPool = workerPool
  }

  /** The results at the cursor, by alternative key. */
  get shares(): ReadonlySignal<ReadonlyMap<string, FutureCounts>> {
    return this.#shares
  }
  /** The curve's points in time order. */
  get curve(): ReadonlySignal<readonly CurvePoint[]> {
    return this.#curve
  }
  /** The completed fraction of the curve; null when it is complete or there is none. */
  get progress(): ReadonlySignal<number | null> {
    return this.#progress
  }
  /** Whether computing the curve is paused. */
  get stopped(): ReadonlySignal<boolean> {
    return this.#stopped
  }
  /** A worker's error message. */
  get error(): ReadonlySignal<string | null> {
    return this.#error
  }

  /** Simulates the alternatives at a fork time, the chosen one first. Cancels the previous evaluation. */
  evaluateAt(atMs: SimMs, alternatives: readonly Alternative[], chosen: string): void {
    this.#evaluationAbort.abort()
    const { signal: abortSignal } = (this.#evaluationAbort = new AbortController())
    this.#shares.value = new Map()
    for (const alternative of alternatives) {
      const plan = forkPlanAt(this.#round, alternative, atMs)
      if (plan === null) continue
      const addResults = (violations: string[][]): void => {
        const before = this.#shares.value.get(alternative.key) ?? NO_FUTURES
        this.#shares.value = new Map([...this.#shares.value, [alternative.key, violations.reduce(countFuture, before)]])
      }
      const isChosen = alternative.key === chosen
      this.#run(
        this.#workerPool.run(
          plan,
          futureNumbers(0, QUICK_ESTIMATE_FUTURE_COUNT),
          isChosen ? PRIORITY.chosen : PRIORITY.other,
          abortSignal,
          addResults,
        ),
      )
      this.#run(
        this.#workerPool.run(
          plan,
          futureNumbers(QUICK_ESTIMATE_FUTURE_COUNT, FUTURE_COUNT),
          isChosen ? PRIORITY.exact : PRIORITY.other,
          abortSignal,
          addResults,
        ),
      )
    }
  }

  /** Starts an alternative's curve, coarse to fine. Does nothing if that curve was already started. */
  computeCurve(alternative: Alternative): void {
    if (this.#curveKey === alternative.key) return
    this.#curveKey = alternative.key
    const times = coarseToFineIndices(CURVE_POINT_COUNT)
      .map(n => Math.round((this.#round.endMs * n) / CURVE_POINT_COUNT))
      .flatMap(atMs => {
        const plan = forkPlanAt(this.#round, alternative, atMs)
        return plan === null ? [] : [plan]
      })
    this.#curve.value = []
    this.#times = times.length
    this.#pending = PASSES.flatMap((to, pass) =>
      times.map((plan): PendingBatch => ({
        plan,
        priority: pass === 0 ? PRIORITY.shape : PRIORITY.finer + pass,
        futures: futureNumbers(PASSES[pass - 1] ?? 0, to),
      })),
    )
    this.#progress.value = times.length === 0 ? null : 0
    this.resume()
  }

  /** Pauses the curve and retains its results so far. */
  stop(): void {
    this.#curveAbort.abort()
    this.#stopped.value = true
  }

  /** Computes the rest of the curve. */
  resume(): void {
    this.#curveAbort.abort()
    const { signal: abortSignal } = (this.#curveAbort = new AbortController())
    const total = this.#times * FUTURE_COUNT
    const points = new Map(this.#curve.value.map(({ atMs, shares }) => [atMs, shares]))
    let played = this.#curve.value.reduce((sum, { shares }) => sum + shares.total, 0)
    this.#stopped.value = false
    this.#pending = this.#pending.filter(({ futures }) => futures.length > 0)
    for (const pending of this.#pending) {
      this.#run(
        this.#workerPool.run(pending.plan, pending.futures, pending.priority, abortSignal, (violations, completed) => {
          pending.futures = pending.futures.filter(n => !completed.includes(n))
          points.set(pending.plan.atMs, violations.reduce(countFuture, points.get(pending.plan.atMs) ?? NO_FUTURES))
          played += violations.length
          this.#curve.value = [...points]
            .map(([atMs, shares]) => ({ atMs, shares }))
            .toSorted((a, b) => a.atMs - b.atMs)
          this.#progress.value = played === total ? null : played / total
        }),
      )
    }
  }

  dispose(): void {
    this.#evaluationAbort.abort()
    this.#curveAbort.abort()
    this.#workerPool.terminate()
  }

  /** Returns the time from which a violation was almost inevitable, or null if there is none or the curve has gaps. */
  noReturnMs(invariant: string | null): SimMs | null {
    if (this.#curve.value.length < this.#times) return null
    return pointOfNoReturn(
      this.#curve.value.map(({ atMs, shares }) => ({ atMs, percent: violationPercent(shares, invariant) ?? 0 })),
    )
  }

  #run(promise: Promise<void>): void {
    promise.catch((error: unknown) => {
      this.#error.value = error instanceof Error ? error.message : String(error)
    })
  }
}
