// The results of a round, as the class record stores them.

import type { RoundResult, StoredResult } from '../sim/model/results.ts'
import type { Stage } from '../sim/model/types.ts'

/** What the chart shows of one cluster's round. */
export interface ClusterResult extends Pick<StoredResult, 'availability' | 'safety' | 'shortfall'> {
  name: string
  /** The number of faults that an instructor added to the preset ones. */
  addedFaultCount: number
}

/** Returns whether a round was ended before it had tested any of its clusters. */
export const isRoundTooShort = (clusters: readonly Pick<RoundResult, 'safety'>[]): boolean =>
  clusters.length > 0 && clusters.every(({ safety }) => safety.isTooShort)

export interface RoundResults {
  /** Does not count practice rounds. */
  round: number
  stage?: Stage | undefined
  clusters: readonly ClusterResult[]
}

export interface StoredResults extends RoundResults {
  /** Equal for rounds that can be compared. */
  conditions: string
  /** Absent in the results of version 1.0. */
  missionId?: string
}
