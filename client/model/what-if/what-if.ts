import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { NO_FUTURES, countFuture, pointOfNoReturn } from '#shared/fork/futures.ts'
import type { FutureCounts } from '#shared/fork/futures.ts'
import type { ForkPlan } from '#shared/fork/change.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { planAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import type { Crew } from './worker-pool.ts'
import type { Round } from '../replay/replay.ts'

/** Futures simulated per alternative and fork time. */
export const FUTURES = 100
export const CURVE_TIMES = 60
/** The curve is computed in passes, so that its shape appears early. Each entry is the last future of a pass. */
const PASSES: readonly number[] = [5, 30, FUTURES]
/** Futures of the chosen alternative that are simulated before the curve, for a quick estimate. */
export const FIRST_FUTURES = 30
/**
 * Lower runs first: an estimate at the cursor, the curve's first pass, the rest of the chosen alternative, the other
 * alternatives, and the curve's later passes.
 */
const URGENCY = { chosen: 0, shape: 1, exact: 2, other: 3, finer: 4 }

export interface CurvePoint {
  atMs: SimMs
  shares: FutureCounts
}
/** The remaining futures of one pass at one fork time. */
interface Left {
  plan: ForkPlan
  urgency: number
  futures: readonly number[]
}

/**
 * Returns the percentage of futures that violate an invariant (any, if it is null), or null if there are no futures.
 */
export function percentOf(
  { total: of, violating: any, byInvariant }: FutureCounts,
  invariant: string | null,
): number | null {
  return of === 0 ? null : (100 * (invariant === null ? any : (byInvariant[invariant] ?? 0))) / of
}

/** Returns the invariants that any of these futures violate. */
export function violatedInvariants(all: readonly FutureCounts[]): ReadonlySet<string> {
  return new Set(all.flatMap(({ byInvariant }) => Object.keys(byInvariant)))
}

const numbers = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at + 1)

/** Returns the indices below `count` in bit-reversed order, so that each one halves the largest gap. */
export function coarseToFine(count: number): number[] {
  const bits = Math.ceil(Math.log2(count))
  const reversed = (n: number): number =>
    [...n.toString(2).padStart(bits, '0')].toReversed().reduce((sum, bit) => sum * 2 + Number(bit), 0)
  return Array.from({ length: 2 ** bits }, (_, n) => reversed(n)).filter(n => n < count)
}

/** Simulates a round's futures: for each alternative at the cursor, and for a curve over all fork times. */
export class WhatIf {
  readonly #round: Round
  readonly #crew: Crew
  readonly #shares = signal<ReadonlyMap<string, FutureCounts>>(new Map())
  readonly #curve = signal<readonly CurvePoint[]>([])
  readonly #done = signal<number | null>(null)
  readonly #stopped = signal(false)
  readonly #error = signal<string | null>(null)
  #looking = new AbortController()
  #drawing = new AbortController()
  #drawn = ''
  #times = 0
  #left: readonly Left[] = []

  constructor(round: Round, crew: Crew) {
    this.#round = round
    this.#crew = crew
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
  get done(): ReadonlySignal<number | null> {
    return this.#done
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
  look(atMs: SimMs, alternatives: readonly Alternative[], chosen: string): void {
    this.#looking.abort()
    const { signal: aborted } = (this.#looking = new AbortController())
    this.#shares.value = new Map()
    for (const one of alternatives) {
      const plan = planAt(this.#round, one, atMs)
      if (plan === null) continue
      const count = (broken: string[][]): void => {
        const before = this.#shares.value.get(one.key) ?? NO_FUTURES
        this.#shares.value = new Map([...this.#shares.value, [one.key, broken.reduce(countFuture, before)]])
      }
      const isChosen = one.key === chosen
      this.#run(
        this.#crew.run(plan, numbers(0, FIRST_FUTURES), isChosen ? URGENCY.chosen : URGENCY.other, aborted, count),
      )
      this.#run(
        this.#crew.run(plan, numbers(FIRST_FUTURES, FUTURES), isChosen ? URGENCY.exact : URGENCY.other, aborted, count),
      )
    }
  }

  /** Starts an alternative's curve, coarse to fine. Does nothing if that curve was already started. */
  draw(alternative: Alternative): void {
    if (this.#drawn === alternative.key) return
    this.#drawn = alternative.key
    const times = coarseToFine(CURVE_TIMES)
      .map(n => Math.round((this.#round.endMs * n) / CURVE_TIMES))
      .flatMap(atMs => {
        const plan = planAt(this.#round, alternative, atMs)
        return plan === null ? [] : [plan]
      })
    this.#curve.value = []
    this.#times = times.length
    this.#left = PASSES.flatMap((to, pass) =>
      times.map((plan): Left => ({
        plan,
        urgency: pass === 0 ? URGENCY.shape : URGENCY.finer + pass,
        futures: numbers(PASSES[pass - 1] ?? 0, to),
      })),
    )
    this.#done.value = times.length === 0 ? null : 0
    this.goOn()
  }

  /** Pauses the curve and retains its results so far. */
  stop(): void {
    this.#drawing.abort()
    this.#stopped.value = true
  }

  /** Computes the rest of the curve. */
  goOn(): void {
    this.#drawing.abort()
    const { signal: aborted } = (this.#drawing = new AbortController())
    const all = this.#times * FUTURES
    const points = new Map(this.#curve.value.map(({ atMs, shares }) => [atMs, shares]))
    let played = this.#curve.value.reduce((sum, { shares }) => sum + shares.total, 0)
    this.#stopped.value = false
    this.#left = this.#left.filter(({ futures }) => futures.length > 0)
    for (const left of this.#left) {
      this.#run(
        this.#crew.run(left.plan, left.futures, left.urgency, aborted, (broken, these) => {
          left.futures = left.futures.filter(n => !these.includes(n))
          points.set(left.plan.atMs, broken.reduce(countFuture, points.get(left.plan.atMs) ?? NO_FUTURES))
          played += broken.length
          this.#curve.value = [...points]
            .map(([atMs, shares]) => ({ atMs, shares }))
            .toSorted((a, b) => a.atMs - b.atMs)
          this.#done.value = played === all ? null : played / all
        }),
      )
    }
  }

  end(): void {
    this.#looking.abort()
    this.#drawing.abort()
    this.#crew.end()
  }

  /** Returns the time from which a violation was almost inevitable, or null if there is none or the curve has gaps. */
  noReturnMs(invariant: string | null): SimMs | null {
    if (this.#curve.value.length < this.#times) return null
    return pointOfNoReturn(
      this.#curve.value.map(({ atMs, shares }) => ({ atMs, percent: percentOf(shares, invariant) ?? 0 })),
    )
  }

  #run(running: Promise<void>): void {
    running.catch((error: unknown) => {
      this.#error.value = error instanceof Error ? error.message : String(error)
    })
  }
}
