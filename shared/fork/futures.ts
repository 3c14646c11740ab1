// Runs one fork many times with different seeds; each run is a "future". The share of futures that violate an invariant
// shows how far the history up to the fork had already determined the violation. Students' later decisions are retained
// as in any fork. Bots with the correct rules decide everything else from the fork time on, because with a different
// seed every node's history diverges.

import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import type { ForkPlan } from './change.ts'
import { broughtTo, runFork } from './run.ts'
import type { Origin } from './run.ts'

/** Returns the seed of future `n` (1-based) of the round with this seed. */
export const luckOf = (seed: Seed, n: number): Seed => drawBetween(seed, 'future', n, 0, 0, 0x7fff_ffff)

/** Runs future `n` of a fork and returns the violated invariants, including those violated before the fork. */
export function brokenIn(origin: Origin, plan: ForkPlan, n: number): string[] {
  return runFork({ ...origin, facts: null }, plan, { luck: luckOf(origin.header.seed, n), undigested: true }).broken
}

/** Simulates the history up to the fork once, and returns a function that runs future `n` from there. */
export function futuresOf(origin: Origin, plan: ForkPlan): (n: number) => string[] {
  const near = broughtTo(origin, plan.atMs)
  return n => brokenIn(near, plan, n)
}

/** Counts over `total` futures: how many violated any invariant, and how many violated each one. */
export interface Shares {
  of: number
  any: number
  byInvariant: { readonly [invariant: string]: number }
}

export const NO_SHARES: Shares = { of: 0, any: 0, byInvariant: {} }

/** Returns the counts with one more future added. `violated` lists the relevant invariants that it violated. */
export function counted({ of, any, byInvariant }: Shares, broken: readonly string[]): Shares {
  return {
    of: of + 1,
    any: any + (broken.length > 0 ? 1 : 0),
    byInvariant: Object.fromEntries(
      [...new Set([...Object.keys(byInvariant), ...broken])].map(invariant => [
        invariant,
        (byInvariant[invariant] ?? 0) + (broken.includes(invariant) ? 1 : 0),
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
