// Which clusters the instructor's list shows, and what it says about the others. Clusters are given by index.

import type { RoundResult } from '#shared/sim/model/results.ts'

export interface ClusterOrder {
  /** All clusters, most important first. */
  ranked: readonly number[]
  /** The clusters that have a row above the summary. */
  listed: readonly number[]
}

/**
 * Returns the clusters that get one of `rowsMax` rows. If not all fit, the summary takes the last row, and the selected
 * cluster is always among the others.
 */
export function listedClusters(ranked: readonly number[], selected: number | null, rowsMax: number): readonly number[] {
  if (ranked.length <= rowsMax) return ranked
  const first = ranked.slice(0, rowsMax - 1)
  return selected === null || first.includes(selected) ? first : first.with(-1, selected)
}

/** Returns the cluster after (1) or before (-1) the selected one, wrapping around. Undefined without clusters. */
export const adjacentCluster = ({ ranked }: ClusterOrder, selected: number, direction: 1 | -1): number | undefined =>
  ranked.at((ranked.indexOf(selected) + direction) % ranked.length)

/**
 * Sums up results. `safety` has the worst verdict and the number of clusters with it. `percent` is the share of all
 * their requests that were served, or null before the first has ended.
 */
export function sumUpResults(results: readonly Pick<RoundResult, 'safety' | 'availability'>[]) {
  const count = (matches: (safety: RoundResult['safety']) => boolean): number =>
    results.filter(({ safety }) => matches(safety)).length
  const verdicts = [
    { kind: 'violated', count: count(safety => safety.violations > 0) },
    { kind: 'brokenAssumption', count: count(safety => safety.brokenAssumption !== undefined) },
    { kind: 'lucky', count: count(safety => safety.isLucky === true) },
    { kind: 'notExercised', count: count(safety => !safety.isExercised || safety.isTooShort === true) },
  ] as const
  const sum = (field: 'served' | 'ended'): number =>
    results.reduce((total, { availability }) => total + availability[field], 0)
  return {
    safety: verdicts.find(verdict => verdict.count > 0) ?? ({ kind: 'safe', count: results.length } as const),
    percent: sum('ended') === 0 ? null : Math.round((100 * sum('served')) / sum('ended')),
  }
}
