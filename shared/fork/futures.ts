import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import type { ForkPlan } from './change.ts'
import { broughtTo, runFork } from './run.ts'
import type { Origin } from './run.ts'

/**
 * Many futures of one past: the same fork, each with other luck. A claim's share says how far what had happened by then
 * decided that it would break. Students' later decisions stay as in any fork; good rules play the rest from the fork
 * on, since with other luck nobody's life goes on as it did.
 */

/** The luck of a round's future `n`, from 1. */
export const luckOf = (seed: Seed, n: number): Seed => drawBetween(seed, 'future', n, 0, 0, 0x7fff_ffff)

/** The claims that future `n` of a fork breaks, those that were broken before included. */
export function brokenIn(origin: Origin, plan: ForkPlan, n: number): string[] {
  return runFork({ ...origin, facts: null }, plan, { luck: luckOf(origin.header.seed, n), undigested: true }).broken
}

/** A fork in readiness: its past is run once, however many of its futures are asked for. */
export function futuresOf(origin: Origin, plan: ForkPlan): (n: number) => string[] {
  const near = broughtTo(origin, plan.atMs)
  return n => brokenIn(near, plan, n)
}

/** `of` futures were looked at; how many of them break each claim, and how many break any. */
export interface Shares {
  of: number
  any: number
  claims: { readonly [claim: string]: number }
}

export const NO_SHARES: Shares = { of: 0, any: 0, claims: {} }

/** One more future, with what it broke of the claims that count. */
export function counted({ of, any, claims }: Shares, broken: readonly string[]): Shares {
  return {
    of: of + 1,
    any: any + (broken.length > 0 ? 1 : 0),
    claims: Object.fromEntries(
      [...new Set([...Object.keys(claims), ...broken])].map(claim => [
        claim,
        (claims[claim] ?? 0) + (broken.includes(claim) ? 1 : 0),
      ]),
    ),
  }
}

/** From this share on, in percent, nothing that anybody could still do was likely to help. */
const NO_RETURN_PERCENT = 95

/**
 * The point of no return: the first fork time from which on a claim's share stays at 95% or more; null where it never
 * does. `points`: by time.
 */
export function pointOfNoReturn(points: readonly { atMs: SimMs; percent: number }[]): SimMs | null {
  const last = points.findLastIndex(({ percent }) => percent < NO_RETURN_PERCENT)
  return points[last + 1]?.atMs ?? null
}
