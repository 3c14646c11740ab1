import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { createEventHandlers, combineFactHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { candidateCoverage } from './candidates.ts'
import type { LeaderEvent, VoteDelivered, VoteCast } from './terms.ts'
import { sortWitness } from '../common/witness.ts'

interface State {
  votes: { [node: NodeId]: { [term: string]: { [voter: NodeId]: FactNo } } }
  led: { [node: NodeId]: { [term: string]: true } }
}

/**
 * Checks that a node acts as leader of a term only after receiving votes from a majority (Ongaro and Ousterhout, 2014,
 * section 5.2). Its own vote counts without being sent. `deliveredVotes` extracts the delivered votes, `leads` actions
 * as leader, and `votes` the votes cast. Every candidate exercises the invariant. O(1) per fact, plus one pass over the
 * votes per leader and term.
 */
export const quorumToLead = (
  deliveredVotes: Extractor<VoteDelivered>,
  leads: Extractor<LeaderEvent>,
  votes: Extractor<VoteCast>,
): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ votes: {}, led: {} }),
  folds: combineFactHandlers(
    createEventHandlers<State, VoteDelivered>(deliveredVotes, (state, { node, term, from }, fact) => {
      ;((state.votes[node] ??= {})[term] ??= {})[from] ??= fact.n
    }),
    createEventHandlers<State, LeaderEvent>(leads, (state, { node, term }, fact, checker, cluster) => {
      const led = (state.led[node] ??= {})
      if (led[term] === true) return
      led[term] = true
      const votes = state.votes[node]?.[term] ?? {}
      const voters = [
        node,
        ...Object.keys(votes)
          .filter(voter => voter !== node)
          .toSorted(),
      ]
      if (voters.length >= cluster.majority) return
      checker.reportViolation(`${node} term ${term}`, sortWitness(...Object.values(votes), fact.n), {
        node,
        term,
        count: voters.length,
        nodes: cluster.nodes.length,
        majority: cluster.majority,
        voters,
      })
    }),
  ),
  coverage: candidateCoverage(votes, leads, 0),
})
