// Hand-written results and root causes, for tests of the code that shows them.

import type { RoundResult } from '#shared/sim/model/results.ts'
import { summarizeCause } from '#shared/analysis/root-cause.ts'
import type { CauseSummary } from '#shared/analysis/root-cause.ts'
import type { FactOf, Severity } from '#shared/sim/model/facts.ts'

/** The result of a round in which nothing has happened yet. */
export const INITIAL_RESULT: RoundResult = {
  stars: 3,
  shortfall: null,
  availability: { served: 0, ended: 0 },
  safety: { causes: 0, violations: 0, isExercised: false },
  moves: { right: 0, wrong: 0, late: 0 },
}

/** Returns a cause with one violation of the election's `one-vote` at `atMs`, and no decision to blame. */
export function causeAt(atMs: number, severity: Severity = 'severe'): CauseSummary {
  const effect: FactOf<'violated'> = {
    kind: 'violated',
    n: atMs,
    atMs,
    node: null,
    before: [],
    because: [],
    invariant: 'one-vote',
    key: String(atMs),
    severity,
    values: { node: 'B', term: 1, nodes: ['A', 'C'] },
  }
  return summarizeCause({ atMs, decision: { kind: 'unknown' }, fault: null, effect, violations: [effect] })
}
