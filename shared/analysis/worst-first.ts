// Ranks violations and clusters, to decide what a class sees first.

import type { LeaderlessInterval } from '../chaos/leaderless.ts'
import type { Fact, Severity } from '../sim/model/facts.ts'
import type { FactNo, SimMs } from '../sim/model/types.ts'
import { SAFETY_COST } from './score.ts'

/**
 * Sorts violations for every screen and report: most severe first, then newest. A truncated list therefore still
 * includes the main event. The input must be in chronological order.
 */
export function sortWorstFirst<T extends { readonly severity: Severity; readonly atMs: SimMs }>(
  violations: readonly T[],
): T[] {
  return violations
    .toReversed()
    .toSorted((a, b) => SAFETY_COST[b.severity] - SAFETY_COST[a.severity] || b.atMs - a.atMs)
}

/**
 * For a round that began at a start position (a prepared situation), returns the first violation and the time of the
 * first action among the facts that prove it. Later violations are only symptoms. Returns null if there is no
 * violation. `factAt` returns null for an unavailable fact.
 */
export function findFirstCause<T extends { readonly atMs: SimMs; readonly witness: readonly FactNo[] }>(
  [violation]: readonly T[],
  factAt: (n: FactNo) => Pick<Fact, 'kind' | 'atMs'> | null,
): { violation: T; atMs: SimMs } | null {
  if (violation === undefined) return null
  const action = violation.witness.map(factAt).find(fact => fact?.kind === 'acted')
  return { violation, atMs: (action ?? violation).atMs }
}

/** The outcome of one cluster's round, for `pickReplay`. */
export interface ClusterOutcome {
  cluster: number
  violations: readonly { n: FactNo; atMs: SimMs; severity: Severity }[]
  /** The longest period without a leader, or null if there was none. */
  leaderless: LeaderlessInterval | null
  /** Points above the bots' reference score. Null until that is known. */
  overPar: number | null
}

/** The cluster whose replay is most instructive, the time to start from, and the reason. */
export type ReplayPick = { cluster: number; atMs: SimMs } & (
  | { why: 'violation'; n: FactNo }
  | { why: 'leaderless'; forMs: SimMs }
  | { why: 'par'; overPar: number }
)

/**
 * Picks the replay to show the class: the worst violation in any cluster, else the longest period without a leader,
 * else the cluster furthest from the reference score, from its start. Returns null if none of these exists.
 */
export function pickReplay(outcomes: readonly ClusterOutcome[]): ReplayPick | null {
  const [worst] = sortWorstFirst(
    outcomes
      .flatMap(({ cluster, violations }) => violations.map(({ n, atMs, severity }) => ({ cluster, n, atMs, severity })))
      .toSorted((a, b) => a.atMs - b.atMs),
  )
  if (worst !== undefined) return { cluster: worst.cluster, atMs: worst.atMs, why: 'violation', n: worst.n }
  const [longest] = outcomes
    .flatMap(({ cluster, leaderless }) =>
      leaderless === null
        ? []
        : [
            {
              cluster,
              atMs: leaderless.fromMs,
              why: 'leaderless' as const,
              forMs: leaderless.toMs - leaderless.fromMs,
            },
          ],
    )
    .toSorted((a, b) => b.forMs - a.forMs)
  if (longest !== undefined) return longest
  const [furthest] = outcomes
    .flatMap(({ cluster, overPar }) =>
      overPar === null || overPar === 0 ? [] : [{ cluster, atMs: 0, why: 'par' as const, overPar }],
    )
    .toSorted((a, b) => Math.abs(b.overPar) - Math.abs(a.overPar))
  return furthest ?? null
}
