// Runs one fork many times with different seeds; each run is a "future". The share of futures without a violation shows
// whether an outcome was luck. With another seed every node's history diverges, so correct bots take over the students'
// seats at the fork time. The students' later decisions are retained as in any fork, unless the plan delegates them.

import { drawBetween } from '../../sim/engine/random.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Seed } from '../../sim/model/types.ts'
import type { ForkPlan } from './change.ts'
import { prepareOrigin, runFork } from './run.ts'
import type { ForkOrigin } from './run.ts'

/** Returns the seed of future `n` (1-based) of the round with this seed. */
export const futureSeed = (seed: Seed, n: number): Seed => drawBetween(seed, 'future', n, 0, 0, 0x7fff_ffff)

/** Simulates the history up to the fork once. The returned function runs future `n`, and lists its new violations. */
export function createFutureRunner(origin: ForkOrigin, plan: ForkPlan): (n: number) => FactOf<'violated'>[] {
  const prepared = prepareOrigin({ ...origin, facts: null }, plan.atMs)
  return n => {
    const violations: FactOf<'violated'>[] = []
    const sink = (fact: Fact): void => {
      if (fact.kind === 'violated') violations.push(fact)
    }
    runFork(prepared, plan, { sink, forkSeed: futureSeed(origin.header.seed, n), skipDigest: true })
    return violations
  }
}
