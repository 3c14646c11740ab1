// The invariants of Raft's elections: one vote per node and term, one leader per term, and a majority for each leader.

import type { InvariantCheck, InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { combineFactHandlers, createEventHandlers, defineCoverage, sortWitness } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

// Events

/**
 * An action of a node as leader of a term, such as sending a heartbeat or replying to a client. It occurs repeatedly
 * while the node leads.
 */
export interface LeaderEvent {
  node: NodeId
  term: number
}

/** A vote that `node` casts in a term. A candidate votes for itself. */
export interface VoteCast {
  node: NodeId
  term: number
  to: NodeId
}

/** The delivery of a vote request from the candidate `from` to `node`. */
export interface VoteRequestDelivered {
  node: NodeId
  term: number
  from: NodeId
}

/** The delivery of a vote from the voter `from` to the candidate `node`. */
export interface VoteDelivered {
  node: NodeId
  term: number
  from: NodeId
}

/**
 * Counts an invariant as exercised once for each node that is a candidate in a term, or that acts as the term's leader
 * without having been a candidate. The first `ignoredCount` such nodes of each term do not count. O(1) per fact for a
 * fixed cluster size.
 */
function candidateCoverage(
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

// One vote

interface OneVoteState {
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
): InvariantCheck<OneVoteState> => ({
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

// Election Safety

interface LeadersState {
  leaders: { [term: string]: { node: NodeId; fact: FactNo } }
}

/**
 * Checks Raft's Election Safety: at most one leader per term (Ongaro and Ousterhout, 2014, Figure 3). `leads` extracts
 * actions as leader, and `votes` the votes cast. Every candidate of a term after the first exercises the invariant.
 * O(1) per fact.
 */
export const electionSafety = (
  leads: Extractor<LeaderEvent>,
  votes: Extractor<VoteCast>,
): InvariantCheck<LeadersState> => ({
  severity: 'severe',
  init: () => ({ leaders: {} }),
  folds: createEventHandlers(leads, (state, { node, term }, fact, checker) => {
    const first = (state.leaders[term] ??= { node, fact: fact.n })
    if (first.node !== node)
      checker.reportViolation(`term ${term} ${node}`, [first.fact, fact.n], { term, first: first.node, second: node })
  }),
  coverage: candidateCoverage(votes, leads, 1),
})

// A quorum to lead

interface QuorumState {
  votes: { [node: NodeId]: { [term: string]: { [voter: NodeId]: FactNo } } }
  /** The fact at which a node first voted for itself. */
  candidacies: { [node: NodeId]: { [term: string]: FactNo } }
  led: { [node: NodeId]: { [term: string]: true } }
}

/**
 * Checks that a node acts as leader of a term only after receiving votes from a majority (Ongaro and Ousterhout, 2014,
 * section 5.2). Its own vote counts only if it was a candidate. `deliveredVotes` extracts the delivered votes, `leads`
 * actions as leader, and `votes` the votes cast. Every candidate exercises the invariant. O(1) per fact, plus one pass
 * over the votes per leader and term.
 */
export const quorumToLead = (
  deliveredVotes: Extractor<VoteDelivered>,
  leads: Extractor<LeaderEvent>,
  votes: Extractor<VoteCast>,
): InvariantCheck<QuorumState> => ({
  severity: 'severe',
  init: () => ({ votes: {}, candidacies: {}, led: {} }),
  folds: combineFactHandlers(
    createEventHandlers<QuorumState, VoteDelivered>(deliveredVotes, (state, { node, term, from }, fact) => {
      ;((state.votes[node] ??= {})[term] ??= {})[from] ??= fact.n
    }),
    createEventHandlers<QuorumState, VoteCast>(votes, (state, { node, term, to }, fact) => {
      if (to === node) (state.candidacies[node] ??= {})[term] ??= fact.n
    }),
    createEventHandlers<QuorumState, LeaderEvent>(leads, (state, { node, term }, fact, checker, cluster) => {
      const led = (state.led[node] ??= {})
      if (led[term] === true) return
      led[term] = true
      const votes = state.votes[node]?.[term] ?? {}
      // A delivered vote proves a candidacy too.
      const proof =
        Object.keys(votes).length > 0 ? Object.values(votes) : [state.candidacies[node]?.[term] ?? []].flat()
      const voters = [
        ...(proof.length > 0 ? [node] : []),
        ...Object.keys(votes)
          .filter(voter => voter !== node)
          .toSorted(),
      ]
      if (voters.length >= cluster.majority) return
      checker.reportViolation(`${node} term ${term}`, sortWitness(...proof, fact.n), {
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
