// Puts the root causes of a round into words, and orders its violations by them.

import { isUnsafe } from '../../analysis/root-cause.ts'
import { describeChain } from '../../describe/facts.ts'
import type { RootCause } from '../../sim/model/results.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { ReportedCause } from './report.ts'

/** Describes a root cause for a report. */
export function describeCause(cause: RootCause, mission: Mission): ReportedCause {
  const { atMs, decision, effect, violations } = cause
  return {
    atMs,
    kind: decision.kind,
    node: 'node' in decision ? decision.node : null,
    costsStar: violations.some(isUnsafe),
    chain: describeChain(cause, mission),
    violations: [effect.n, ...violations.map(({ n }) => n).filter(n => n !== effect.n)],
  }
}

/** Orders violations as `causes` list them. Those without a cause follow: the unsafe ones first, each in time order. */
export function sortByCause(
  violations: readonly FactOf<'violated'>[],
  causes: readonly ReportedCause[],
): FactOf<'violated'>[] {
  const ranks = new Map(causes.flatMap(cause => cause.violations).map((n, rank) => [n, rank]))
  const rankOf = (violation: FactOf<'violated'>): number =>
    ranks.get(violation.n) ?? ranks.size + Number(!isUnsafe(violation))
  return violations.toSorted((a, b) => rankOf(a) - rankOf(b))
}
