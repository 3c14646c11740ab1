import type { Invariant, Coverage } from '../../sim/model/claim.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import type { VoteRequestDelivered, Votes } from './terms.ts'

interface State {
  given: { [node: NodeId]: { [term: string]: { to: NodeId; fact: FactNo } } }
}

/** By node and term: the candidate that got the vote, and all that requested it (including the node, if it ran). */
interface Wanted {
  votes: Table<{ to: NodeId | null; by: NodeId[] }>
}

/**
 * Counts the invariant as exercised when a node votes for one candidate and another candidate of the same term requests
 * its vote, in either order.
 */
function rivalsTry(votes: Shows<Votes>, requests: Shows<VoteRequestDelivered>): Coverage {
  type State = Wanted & { exercisedCount: number }
  const want = (state: State, node: NodeId, term: number, from: NodeId): Wanted['votes'][string] => {
    const one = entryAt(state.votes, `${node} ${term}`, () => ({ to: null, by: [] }))
    if (one.by.includes(from)) return one
    one.by.push(from)
    if (one.to !== null && one.to !== from) state.exercisedCount++
    return one
  }
  return trials<Wanted>({
    init: () => ({ votes: {} }),
    folds: joined(
      foldsOf<State, Votes>(votes, (state, { node, term, to }) => {
        const one = want(state, node, term, to)
        if (one.to !== null) return
        one.to = to
        state.exercisedCount += one.by.length - 1
      }),
      foldsOf<State, VoteRequestDelivered>(requests, (state, { node, term, from }) => {
        want(state, node, term, from)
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
  votes: Shows<Votes>,
  requests: Shows<VoteRequestDelivered>,
  own: TextOverrides = {},
): Invariant<State> => ({
  statement: 'Every node votes for at most one candidate a term, crashes included.',
  severity: 'severe',
  concept: 'quorum',
  prevention: 'Write the vote to disk before you send it, and look there before you vote again.',
  ...own,
  init: () => ({ given: {} }),
  folds: foldsOf(votes, (state, { node, term, to }, fact, judge) => {
    const first = ((state.given[node] ??= {})[term] ??= { to, fact: fact.n })
    if (first.to !== to)
      judge.reportViolation(`${node} term ${term} ${to}`, [first.fact, fact.n], {
        node,
        term,
        first: first.to,
        second: to,
      })
  }),
  coverage: rivalsTry(votes, requests),
  sentence: v =>
    `${v['node']} voted for ${v['first']} in term ${v['term']}, and then for ${v['second']} in the same term.`,
})
