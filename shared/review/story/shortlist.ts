// Chooses the few clusters whose recordings the pages replay for the class's debrief, so that a lecture hall waits no
// longer than a seminar. The server chooses once, from the results that it has kept up during the round, and stores the
// choice. All pages therefore search the same recordings, and find the same cause.

import type { ResultWatcher } from '../../analysis/stars.ts'
import { rankIncidents } from '../../analysis/incidents/ranking.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import { cleanIncidentsOf, storyRankOf } from './class-stories.ts'

export const SHORTLIST_LENGTH = 8
/** A challenge without cards runs at high speed, and each of its recordings takes several times as long to replay. */
const CHALLENGE_SHORTLIST_LENGTH = 2

interface FinishedCluster {
  results: ResultWatcher
  result: RoundResult
}

/**
 * Returns the indices of at most `SHORTLIST_LENGTH` clusters, in ascending order: the one with the best story, then
 * those with the best cases, then those with the next best stories.
 */
export function shortlistClusters(mission: Mission, clusters: readonly FinishedCluster[]): number[] {
  const byStory = clusters.toSorted((a, b) => storyRankOf(b.result) - storyRankOf(a.result))
  const byCase = rankIncidents(
    mission,
    clusters.flatMap(round => cleanIncidentsOf(round.results, 1).map(incident => ({ ...incident, round }))),
  )
  const isLong = mission.stages.challenge.level === 'L3' && clusters.some(({ result }) => result.challenge)
  return [...new Set([...byStory.slice(0, 1), ...byCase.map(({ round }) => round), ...byStory])]
    .slice(0, isLong ? CHALLENGE_SHORTLIST_LENGTH : SHORTLIST_LENGTH)
    .map(cluster => clusters.indexOf(cluster))
    .toSorted((a, b) => a - b)
}
