// Decides which cluster's replay a class sees first.

import type { LeaderlessInterval } from '../chaos/leaderless.ts'
import type { SimMs } from '../sim/model/types.ts'
import { compareCauses } from './root-cause.ts'
import type { RootCause } from '../sim/model/results.ts'

/** The outcome of one cluster's round, for `pickReplay`. */
export interface ClusterOutcome {
  cluster: number
  causes: readonly RootCause[]
  /** The longest period without a leader, or null if there was none. */
  leaderless: LeaderlessInterval | null
}

/** The cluster whose replay is most instructive, and the time to start from. */
export interface ReplayPick {
  cluster: number
  atMs: SimMs
}

/**
 * Picks the replay to show the class: the first root cause of any cluster in the order of `compareCauses`, else the
 * longest period without a leader. Returns null if neither exists.
 */
export function pickReplay(outcomes: readonly ClusterOutcome[]): ReplayPick | null {
  const [first] = outcomes
    .flatMap(({ cluster, causes }) => causes.map(cause => ({ cluster, cause })))
    .toSorted((a, b) => compareCauses(a.cause, b.cause))
  if (first !== undefined) return { cluster: first.cluster, atMs: first.cause.atMs }
  const [longest] = outcomes
    .flatMap(({ cluster, leaderless }) =>
      leaderless === null ? [] : [{ cluster, atMs: leaderless.fromMs, forMs: leaderless.toMs - leaderless.fromMs }],
    )
    .toSorted((a, b) => b.forMs - a.forMs)
  return longest === undefined ? null : { cluster: longest.cluster, atMs: longest.atMs }
}
