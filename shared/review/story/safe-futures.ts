// Counts how often a what-if stays safe under other random timing.

import { isUnsafe } from '../../analysis/root-cause.ts'
import type { ForkPlan } from '../../recording/fork/change.ts'
import { createFutureRunner } from '../../recording/fork/futures.ts'
import type { ForkOrigin } from '../../recording/fork/run.ts'
import type { SimMs } from '../../sim/model/types.ts'

/** The futures of one fork, each followed until `untilMs`. */
export interface FutureSample {
  plan: ForkPlan
  untilMs: SimMs
  count: number
  /** An invariant whose violations count even if they are excused, or concern only liveness. */
  invariant: string | null
}

/** Returns how many futures have no violation of safety between the fork and `untilMs`. */
export function countSafeFutures(origin: ForkOrigin, { plan, untilMs, count, invariant }: FutureSample): number {
  const inputs = origin.inputs.filter(({ atMs }) => atMs <= untilMs)
  const runFuture = createFutureRunner({ ...origin, inputs, endMs: untilMs }, plan)
  return Array.from({ length: count }, (_, index) => runFuture(index + 1)).filter(
    violations => !violations.some(violation => isUnsafe(violation) || violation.invariant === invariant),
  ).length
}
