// Runs one fork many times with different seeds; each run is a "future". The share of futures that violate an invariant
// shows how far the history up to the fork had already determined the violation. Students' later decisions are retained
// as in any fork. Bots with the correct rules decide everything else from the fork time on, because with a different
// seed every node's history diverges.

import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import type { ForkPlan } from './change.ts'
import { prepareOrigin, runFork } from './run.ts'
import type { ForkOrigin } from './run.ts'

/** Returns the seed of future `n` (1-based) of the round with this seed. */
export const futureSeed = (seed: Seed, n: number): Seed => drawBetween(seed, 'future', n, 0, 0, 0x7fff_ffff)

/** Runs future `n` of a fork and returns the violated invariants, including those violated before the fork. */
export function runFuture(origin: ForkOrigin, plan: ForkPlan, n: number): string[] {
  return runFork({ ...origin, facts: null }, plan, { forkSeed: futureSeed(origin.header.seed, n), skipDigest: true })
    .violated
}

/** Simulates the history up to the fork once, and returns a function that runs future `n` from there. */
export function createFutureRunner(origin: ForkOrigin, plan: ForkPlan): (n: number) => string[] {
  const prepared = prepareOrigin(origin, plan.atMs)
  return n => runFuture(prepared, plan, n)
}

/** Counts over `total` futures: how many violated any invariant, and how many violated each one. */
export interface FutureCounts {
  total: number
  violating: number
  byInvariant: { readonly [invariant: string]: number }
}

export const NO_FUTURES: FutureCounts = { total: 0, violating: 0, byInvariant: {} }

/** Returns the counts with one more future added. `violated` lists the relevant invariants that it violated. */
export function countFuture(
  { total, violating, byInvariant }: FutureCounts,
  violated: readonly string[],
): FutureCounts {
  return {
    total: total + 1,
    violating: violating + (violated.length > 0 ? 1 : 0),
    byInvariant: Object.fromEntries(
      [...new Set([...Object.keys(byInvariant), ...violated])].map(invariant => [
        invariant,
        (byInvariant[invariant] ?? 0) + (violated.includes(invariant) ? 1 : 0),
      ]),
    ),
  }
}

/** The percentage of violating futures at or above which a violation counts as unavoidable. */
const NO_RETURN_PERCENT = 95

/**
 * Returns the earliest fork time from which the share of violating futures stays at 95% or more, or null if there is
 * none. `points` must be sorted by time.
 */
export function pointOfNoReturn(points: readonly { atMs: SimMs; percent: number }[]): SimMs | null {
  const last = points.findLastIndex(({ percent }) => percent < NO_RETURN_PERCENT)
  return points[last + 1]?.atMs ?? null
}
