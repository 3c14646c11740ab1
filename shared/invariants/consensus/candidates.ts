import type { InvariantCoverage } from '../../sim/model/invariant.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { createEventHandlers, combineFactHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { defineCoverage } from '../common/coverage.ts'
import type { LeaderEvent, VoteCast } from './terms.ts'

/**
 * Counts an invariant as exercised once for each node that is a candidate in a term, or that acts as the term's leader
 * without having been a candidate. The first `ignoredCount` such nodes of each term do not count. O(1) per fact for a
 * fixed cluster size.
 */
export function candidateCoverage(
  votes: Extractor<VoteCast>,
  leads: Extractor<LeaderEvent>,
  ignoredCount: number,
): InvariantCoverage {
  type State = { terms: { [term: string]: NodeId[] }; exercisedCount: number }
  const recordCandidate = (state: State, { node, term }: Pick<VoteCast, 'node' | 'term'>): void => {
    const candidates = (state.terms[term] ??= [])
    if (candidates.includes(node)) return
    candidates.push(node)
    if (candidates.length > ignoredCount) state.exercisedCount++
  }
  return defineCoverage({
    init: () => ({ terms: {} }),
    folds: combineFactHandlers(
      createEventHandlers<State, VoteCast>(votes, (state, vote) => {
        if (vote.to === vote.node) recordCandidate(state, vote)
      }),
      createEventHandlers<State, LeaderEvent>(leads, recordCandidate),
    ),
  })
}
