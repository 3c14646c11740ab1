import type { Leaderless } from '../chaos/leaderless.ts'
import type { Fact, Severity } from '../sim/model/facts.ts'
import type { FactNo, SimMs } from '../sim/model/types.ts'
import { SAFETY_COST } from './score.ts'

/** What of a round a class is told first, and what it is shown first. */

/**
 * Breaches in the order in which people are told of them, on every screen and in every report: the most severe first,
 * of equal ones the newest. Where there is no room for all, the main event is among those that are shown. `breaches`:
 * in the order in which they came.
 */
export function worstFirst<T extends { readonly severity: Severity; readonly atMs: SimMs }>(
  breaches: readonly T[],
): T[] {
  return breaches.toReversed().toSorted((a, b) => SAFETY_COST[b.severity] - SAFETY_COST[a.severity] || b.atMs - a.atMs)
}

/**
 * Where the one story of a start position went wrong: its first breach, and when the first thing was done that its
 * witness names. What breaks later is a symptom. Null where nothing broke. `factAt`: null for a fact not at hand.
 */
export function firstCause<T extends { readonly atMs: SimMs; readonly witness: readonly FactNo[] }>(
  [breach]: readonly T[],
  factAt: (n: FactNo) => Pick<Fact, 'kind' | 'atMs'> | null,
): { breach: T; atMs: SimMs } | null {
  if (breach === undefined) return null
  const deed = breach.witness.map(factAt).find(fact => fact?.kind === 'acted')
  return { breach, atMs: (deed ?? breach).atMs }
}

/** What is known of one cluster's round when the class asks what to look at. */
export interface Played {
  cluster: number
  breaches: readonly { n: FactNo; atMs: SimMs; severity: Severity }[]
  /** Its longest time without a leader; null where there was none. */
  leaderless: Leaderless | null
  /** How much more it earned than par; null while nobody knows. */
  overPar: number | null
}

/** The cluster whose replay is most worth showing, from which moment, and why. */
export type WorthShowing = { cluster: number; atMs: SimMs } & (
  | { why: 'breach'; n: FactNo }
  | { why: 'leaderless'; forMs: SimMs }
  | { why: 'par'; overPar: number }
)

/**
 * What a class should see of a round: the worst breach of all clusters; where nothing broke, the longest time without a
 * leader; where nobody leads, the cluster that is furthest from par, from its beginning. Null where there is nothing to
 * tell.
 */
export function worthShowing(all: readonly Played[]): WorthShowing | null {
  const [worst] = worstFirst(
    all
      .flatMap(({ cluster, breaches }) => breaches.map(({ n, atMs, severity }) => ({ cluster, n, atMs, severity })))
      .toSorted((a, b) => a.atMs - b.atMs),
  )
  if (worst !== undefined) return { cluster: worst.cluster, atMs: worst.atMs, why: 'breach', n: worst.n }
  const [longest] = all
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
  const [furthest] = all
    .flatMap(({ cluster, overPar }) =>
      overPar === null || overPar === 0 ? [] : [{ cluster, atMs: 0, why: 'par' as const, overPar }],
    )
    .toSorted((a, b) => Math.abs(b.overPar) - Math.abs(a.overPar))
  return furthest ?? null
}
