import type { InvariantCheck, InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { createEventHandlers, combineFactHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { defineCoverage } from '../common/coverage.ts'
import type { VoteRequestDelivered, VoteCast } from './terms.ts'

interface State {
  votesCast: { [node: NodeId]: { [term: string]: { to: NodeId; fact: FactNo } } }
}

/** By node and term: the candidate that got the vote, and all that requested it (including the node, if it ran). */
interface CoverageData {
  votes: JsonMap<{ to: NodeId | null; requesters: NodeId[] }>
}

/**
 * Counts the invariant as exercised when a node votes for one candidate and another candidate of the same term requests
 * its vote, in either order.
 */
function rivalCoverage(votes: Extractor<VoteCast>, requests: Extractor<VoteRequestDelivered>): InvariantCoverage {
  type State = CoverageData & { exercisedCount: number }
  const recordRequest = (state: State, node: NodeId, term: number, from: NodeId): CoverageData['votes'][string] => {
    const record = getOrCreate(state.votes, `${node} ${term}`, () => ({ to: null, requesters: [] }))
    if (record.requesters.includes(from)) return record
    record.requesters.push(from)
    if (record.to !== null && record.to !== from) state.exercisedCount++
    return record
  }
  return defineCoverage<CoverageData>({
    init: () => ({ votes: {} }),
    folds: combineFactHandlers(
      createEventHandlers<State, VoteCast>(votes, (state, { node, term, to }) => {
        const record = recordRequest(state, node, term, to)
        if (record.to !== null) return
        record.to = to
        state.exercisedCount += record.requesters.length - 1
      }),
      createEventHandlers<State, VoteRequestDelivered>(requests, (state, { node, term, from }) => {
        recordRequest(state, node, term, from)
      }),
    ),
  })
}

/**
 * Checks Raft's rule that a node votes for at most one candidate per term, even across crashes (Ongaro and Ousterhout,
 * 2014, section 5.2). `votes` extracts the votes cast, whether or not they are delivered, and `requests` the delivered
 * vote requests. O(1) per fact.
 */
export const oneVote = (
  votes: Extractor<VoteCast>,
  requests: Extractor<VoteRequestDelivered>,
): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ votesCast: {} }),
  folds: createEventHandlers(votes, (state, { node, term, to }, fact, checker) => {
    const first = ((state.votesCast[node] ??= {})[term] ??= { to, fact: fact.n })
    if (first.to !== to)
      checker.reportViolation(`${node} term ${term} ${to}`, [first.fact, fact.n], {
        node,
        term,
        first: first.to,
        second: to,
      })
  }),
  coverage: rivalCoverage(votes, requests),
})
