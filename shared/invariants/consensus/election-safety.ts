import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { candidateCoverage } from './candidates.ts'
import type { LeaderEvent, VoteCast } from './terms.ts'

interface State {
  leaders: { [term: string]: { node: NodeId; fact: FactNo } }
}

/**
 * Checks Raft's Election Safety: at most one leader per term (Ongaro and Ousterhout, 2014, Figure 3). `leads` extracts
 * actions as leader, and `votes` the votes cast. Every candidate of a term after the first exercises the invariant.
 * O(1) per fact.
 */
export const electionSafety = (leads: Extractor<LeaderEvent>, votes: Extractor<VoteCast>): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ leaders: {} }),
  folds: createEventHandlers(leads, (state, { node, term }, fact, checker) => {
    const first = (state.leaders[term] ??= { node, fact: fact.n })
    if (first.node !== node)
      checker.reportViolation(`term ${term} ${node}`, [first.fact, fact.n], { term, first: first.node, second: node })
  }),
  coverage: candidateCoverage(votes, leads, 1),
})
